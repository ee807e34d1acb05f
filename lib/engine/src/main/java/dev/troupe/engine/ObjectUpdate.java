package dev.troupe.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.FieldError;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Warnings;
import dev.troupe.api.apply.OwnerVersions;
import dev.troupe.api.format.ObjectFormat;
import dev.troupe.api.gates.GatedFields;
import dev.troupe.api.validation.ObjectWarnings;
import dev.troupe.api.validation.Validation;
import dev.troupe.protocol.journal.DomainEvent;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides about changes of existing objects and their subresources. An update brings its body, and {@link Patching}
 * computes that of a patch. From there all take the same steps:
 *
 * <ol>
 *   <li>The uid and resourceVersion in the body must be those of the object.
 *   <li>The next object is made of the body's {@link WritableParts}, and gets defaults and allocated values.
 *   <li>If admission has changed the result, the request's own result is only a draft, which settles who owns which
 *       fields ({@link Drafts}). The second step is repeated with admission's object.
 *   <li>The object is validated, unless admission has yet to see it, and may correct it.
 *   <li>Values that it lacks are allocated, which ends this attempt.
 *   <li>Its fields get their owners.
 * </ol>
 */
final class ObjectUpdate {
    private static final String STATUS = "status";
    private static final String SCALE = "scale";
    private static final String BINDING = "binding";

    private final KindDefinition kind;
    private final ResourceStrategy strategy;
    private final ObjectFormat format;
    private final Patching patching;
    private final WritableParts writableParts;
    private final FieldOwners owners;
    private final DeletionHandling deletion;

    ObjectUpdate(
            KindDefinition kind,
            ResourceStrategy strategy,
            ObjectFormat format,
            OwnerVersions versions,
            DeletionHandling deletion) {
        this.kind = kind;
        this.strategy = strategy;
        this.format = format;
        this.patching = new Patching(kind, format, versions);
        this.writableParts = new WritableParts(kind, strategy);
        this.owners = new FieldOwners(format.schema(), versions);
        this.deletion = deletion;
    }

    Decision replace(StoredObject current, WriteRequest.Update update, WriteAttempt attempt) {
        boolean isWhole = update.subresource().isEmpty() || update.subresource().equals(STATUS);
        if (kind.updatesNeedVersion() && isWhole) {
            Preconditions.requireVersion(kind, current, update.object());
        }
        // A copy, because the body loses its resourceVersion, and the same request may be sent again.
        ObjectNode body = update.object().deepCopy();
        return change(current, Before.of(kind, current, update.options(), format), body, attempt);
    }

    Decision patch(StoredObject current, WriteRequest.Patch patch, WriteAttempt attempt) {
        Before before = Before.of(kind, current, patch.options(), format);
        Patching.Patched patched = patching.apply(Before.tree(current, patch.options(), format), patch, attempt.now());
        Patching.checkName(patch.key(), patched.object());
        try {
            return JournalEntries.warn(change(current, before, patched.object(), attempt), patched.warnings());
        } catch (ApiException refusal) {
            throw refusal.withWarnings(patched.warnings());
        }
    }

    private Decision change(StoredObject current, Before before, ObjectNode body, WriteAttempt attempt) {
        WriteRequest request = attempt.request();
        Preconditions.check(current, body);
        if (!attempt.isApply() && request.subresource().equals("eviction")) {
            return deletion.evict(current, body, request.options(), attempt.now());
        }
        ObjectNode old = before.normal();
        // Server-side apply has set the owners already. Null leaves them to a comparison with the old object.
        JsonNode managedFields = attempt.isApply() ? FieldOwners.of(body) : null;
        ObjectNode next = prepare(old, body, attempt);
        if (Drafts.isChanged(request.options())) {
            setOwners(old, next, managedFields, attempt);
            managedFields = FieldOwners.of(next);
            next = prepare(old, Drafts.admitted(next, request.options()), attempt);
        }

        List<String> toleratedErrors = new ArrayList<>();
        List<FieldError> errors = errors(request, old, next, toleratedErrors);
        countGeneration(old, next, request.subresource());
        if (!Drafts.awaitsAdmission(request.options())) {
            Preconditions.requireValid(kind, attempt, old, next, errors);
            Decision allocate = validateAndAllocate(old, next, attempt);
            if (allocate != null) {
                return allocate;
            }
        }

        setOwners(old, next, managedFields, attempt);
        Decision decision = JournalEntries.changed(
                current,
                before,
                next,
                strategy,
                events(old, next, attempt),
                request.options(),
                attempt.verb(),
                attempt.now());
        return JournalEntries.warn(decision, warnings(old, next, request.subresource(), toleratedErrors));
    }

    /** The next object, complete but not validated. */
    private ObjectNode prepare(ObjectNode old, ObjectNode body, WriteAttempt attempt) {
        String subresource = attempt.request().subresource();
        // Another version than the stored one gives its defaults only to what the client has sent.
        boolean isInOtherVersion = kind.isInOtherVersion(old);
        if (isInOtherVersion && !subresource.equals(SCALE)) {
            format.complete(body);
        }
        ObjectNode next = writableParts.take(attempt.key(), old, subresource, body, attempt.now());
        GatedFields.drop(kind, old, next);
        if (!isInOtherVersion) {
            format.complete(next);
        }
        format.emptyParts().removeAdded(old, next);
        if (subresource.equals(STATUS)) {
            strategy.recordTransitions(old, next, attempt.now());
        } else {
            format.completeChanges(old, next);
            strategy.recordSpecTimes(old, next, attempt.now());
            strategy.applyAllocations(next, attempt.allocated());
        }
        return next;
    }

    /** Troupe's own parts must be able to remove finalizers and owners from objects that only another version accepts. */
    private List<FieldError> errors(WriteRequest request, ObjectNode old, ObjectNode next, List<String> tolerated) {
        boolean namesNoVersion = kind.isCustom() && request.options().version() == null;
        if (namesNoVersion && ObjectMetaFields.isSameWithout(List.of("metadata"), old, next)) {
            return Validation.update(kind, request.subresource(), old, next);
        }
        return format.update(request.subresource(), old, next, tolerated);
    }

    /** As in Kubernetes, binding a pod to a node does not change its generation. */
    private void countGeneration(ObjectNode old, ObjectNode next, String subresource) {
        if (strategy.countsGenerations() && !subresource.equals(STATUS) && !subresource.equals(BINDING)) {
            boolean countsStatus = kind.isCustom() && kind.subresource(STATUS) == null;
            ObjectMetaFields.countGeneration(old, next, countsStatus, strategy.countedMetadata());
        }
    }

    /** Refuses what the strategy finds invalid. Returns the decision to allocate what the object lacks, or null. */
    private @Nullable Decision validateAndAllocate(ObjectNode old, ObjectNode next, WriteAttempt attempt) {
        if (attempt.request().subresource().equals(STATUS)) {
            Preconditions.requireValid(kind, attempt.key(), strategy.validateStatus(old, next, attempt.now()));
            return null;
        }
        Preconditions.requireValid(kind, attempt.key(), strategy.validate(old, next));
        return attempt.allocateMissing(strategy.allocationRequests(old, next));
    }

    /** As in Kubernetes, nobody owns what a binding sets. */
    private void setOwners(ObjectNode old, ObjectNode next, @Nullable JsonNode managedFields, WriteAttempt attempt) {
        if (managedFields != null) {
            FieldOwners.set(next, managedFields);
        } else if (!attempt.request().subresource().equals(BINDING)) {
            owners.track(old, next, attempt);
        }
    }

    private List<DomainEvent> events(ObjectNode old, ObjectNode next, WriteAttempt attempt) {
        if (attempt.isApply()) {
            return strategy.facts(old, next);
        }
        List<DomainEvent> events = new ArrayList<>(
                List.of(new DomainEvent.Updated(attempt.request().subresource())));
        events.addAll(strategy.facts(old, next));
        return events;
    }

    /** @param toleratedErrors errors in parts that the write has not changed */
    private List<String> warnings(ObjectNode old, ObjectNode next, String subresource, List<String> toleratedErrors) {
        if (!subresource.isEmpty()) {
            return toleratedErrors;
        }
        List<String> all = Warnings.join(toleratedErrors, ObjectWarnings.update(kind, old, next));
        return Warnings.join(all, strategy.warnings(old, next));
    }
}
