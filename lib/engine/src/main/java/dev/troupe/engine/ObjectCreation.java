package dev.troupe.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Warnings;
import dev.troupe.api.apply.OwnerVersions;
import dev.troupe.api.format.ObjectFormat;
import dev.troupe.api.gates.GatedFields;
import dev.troupe.api.validation.ObjectWarnings;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides about new objects, from a create or a server-side apply. The object gets its system metadata, loses what
 * clients may not set, gets defaults and allocated values, and is validated; then its fields get their owners.
 */
final class ObjectCreation {
    private static final String STATUS = "status";

    private final KindDefinition kind;
    private final ResourceStrategy strategy;
    private final ObjectFormat format;
    private final Patching patching;
    private final FieldOwners owners;
    private final Supplier<String> uids;

    ObjectCreation(KindDefinition kind, ResourceStrategy strategy, ObjectFormat format, Supplier<String> uids) {
        this.kind = kind;
        this.strategy = strategy;
        this.format = format;
        this.patching = new Patching(kind, format, OwnerVersions.ALIKE);
        this.owners = new FieldOwners(format.schema(), OwnerVersions.ALIKE);
        this.uids = uids;
    }

    Decision create(@Nullable StoredObject current, WriteRequest.Create create, WriteAttempt attempt) {
        if (current != null) {
            throw ApiException.alreadyExists(create.key());
        }
        ObjectNode object = create.object();
        if (!create.options().dryRun()) {
            Preconditions.refuseVersion(object);
        }
        ObjectNode sent = (create.sent() == null ? object : create.sent()).deepCopy();
        return decide(object, sent, List.of(), attempt);
    }

    /** Server-side apply to an object that does not exist. */
    Decision apply(WriteRequest.Patch patch, WriteAttempt attempt) {
        String refusal = patch.options().noCreation();
        if (refusal != null) {
            throw ApiException.forbidden(patch.key(), refusal);
        }
        Patching.Patched patched = patching.applyNew(patch, attempt.now());
        ObjectNode object = Drafts.admitted(patched.object(), patch.options());
        String uid = object.path("metadata").path("uid").asText("");
        if (!uid.isEmpty()) {
            throw ApiException.conflict(
                    patch.key(),
                    "uid mismatch: the provided object specified uid " + uid + ", and no existing object was found");
        }
        return decide(object, null, patched.warnings(), attempt);
    }

    /**
     * @param sent a copy of the client's own object; null if server-side apply has set the owners already
     * @param aboutPatch the warnings from decoding an applied configuration
     */
    private Decision decide(
            ObjectNode object, @Nullable ObjectNode sent, List<String> aboutPatch, WriteAttempt attempt) {
        JsonNode appliedOwners = FieldOwners.of(object);
        List<String> aboutSent = ObjectWarnings.sent(kind, object);
        List<String> warnings = Warnings.join(aboutPatch, aboutSent);
        warnings = Warnings.join(warnings, prepare(object, attempt));
        validate(object, attempt, aboutSent);
        Decision allocate = attempt.allocateMissing(strategy.allocationRequests(null, object));
        if (allocate != null) {
            return allocate;
        }
        warnings = Warnings.join(warnings, strategy.warnings(null, object));
        warnings = Warnings.join(warnings, ObjectWarnings.create(kind, object));
        FieldOwners.set(object, sent == null ? appliedOwners : ownersOfSent(sent, attempt));
        return JournalEntries.warn(
                JournalEntries.created(attempt.key(), object, attempt.options(), attempt.verb(), attempt.now()),
                warnings);
    }

    /** Completes a client's object, and returns the warnings about fields that it has lost. */
    private List<String> prepare(ObjectNode object, WriteAttempt attempt) {
        String uid = attempt.uid().isEmpty() ? uids.get() : attempt.uid();
        ObjectMetaFields.initialize(object, uid, attempt.now(), strategy.countsGenerations());
        strategy.prepareCreate(object, attempt.now());
        strategy.recordCreator(object, attempt.options().caller());
        List<String> dropped = GatedFields.drop(kind, null, object);
        format.complete(object);
        if (kind.isInOtherVersion(object) && kind.subresource(STATUS) != null) {
            object.remove(STATUS); // its default is that of the storage version
        }
        format.completeChanges(MissingNode.getInstance(), object);
        strategy.applyAllocations(object, attempt.allocated());
        return dropped;
    }

    /** @param aboutSent warnings that the client gets even with a refusal */
    private void validate(ObjectNode object, WriteAttempt attempt, List<String> aboutSent) {
        try {
            Preconditions.requireValid(kind, attempt, null, object, format.create(object));
        } catch (ApiException refusal) {
            throw refusal.withWarnings(aboutSent);
        }
        Preconditions.requireValid(kind, attempt.key(), strategy.validate(null, object));
    }

    /** As in Kubernetes, the creator owns what it has sent and the defaults, but nothing that the cluster has added. */
    private JsonNode ownersOfSent(ObjectNode sent, WriteAttempt attempt) {
        format.complete(sent);
        if (kind.subresource(STATUS) != null) {
            sent.remove(STATUS);
        }
        owners.track(null, sent, attempt);
        return FieldOwners.of(sent);
    }
}
