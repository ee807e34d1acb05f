package dev.troupe.resource.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.FieldError;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Warnings;
import dev.troupe.api.apply.ManagedFields;
import dev.troupe.api.format.ObjectFormat;
import dev.troupe.api.gates.GatedFields;
import dev.troupe.api.schema.Schema;
import dev.troupe.api.validation.ObjectWarnings;
import dev.troupe.protocol.journal.DomainEvent;
import dev.troupe.protocol.object.Admission;
import dev.troupe.protocol.object.Renewal;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteRequest.PatchType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides about all requests to objects of one kind, with the other classes of this package. */
public final class ObjectEngine {
    private static final String STATUS = "status";
    private static final String BINDING = "binding";

    private final KindDefinition kind;
    private final ResourceStrategy rules;
    private final ObjectFormat format;
    private final Schema schema;
    private final Patching patching;
    private final DeletionHandling deletions;
    private final Supplier<String> uids;
    private final Map<String, String> granted;
    /** Whether results must be valid; admission may still correct those of a draft. */
    private final boolean isFinal;

    /**
     * @param uids generates the uids of new objects
     */
    public ObjectEngine(KindDefinition kind, ResourceStrategy rules, Supplier<String> uids) {
        this.kind = kind;
        this.rules = rules;
        this.format = kind.format();
        this.schema = format.schema();
        this.patching = new Patching(kind, format);
        this.deletions = new DeletionHandling(kind, rules, format);
        this.uids = uids;
        this.granted = Map.of();
        this.isFinal = true;
    }

    private ObjectEngine(ObjectEngine engine, Map<String, String> granted, Supplier<String> uids, boolean isFinal) {
        this.kind = engine.kind;
        this.rules = engine.rules;
        this.format = engine.format;
        this.schema = engine.schema;
        this.patching = engine.patching;
        this.deletions = engine.deletions;
        this.uids = uids;
        this.granted = granted;
        this.isFinal = isFinal;
    }

    private void claim(@Nullable JsonNode before, ObjectNode next) {
        if (!isFinal) {
            return;
        }
        List<AllocationRequest> open = rules.allocationRequests(before, next).stream()
                .filter(claim -> !granted.containsKey(claim.path()))
                .toList();
        if (!open.isEmpty()) {
            throw new ClaimsOpen(open);
        }
    }

    /**
     * @param current the current object, null if there is none
     * @throws ApiException if the request is refused
     */
    public Decision decide(@Nullable StoredObject current, WriteRequest request, Instant now) {
        return decide(current, request, Map.of(), "", now);
    }

    /**
     * Decides about a request after values were allocated for it.
     *
     * @param granted the allocated values, by the paths of the requests
     * @param uid the uid if this creates the object; empty for any
     */
    public Decision decide(
            @Nullable StoredObject current,
            WriteRequest request,
            Map<String, String> granted,
            String uid,
            Instant now) {
        try {
            ObjectEngine engine = granted.isEmpty() && uid.isEmpty()
                    ? this
                    : new ObjectEngine(this, granted, uid.isEmpty() ? uids : () -> uid, true);
            return engine.settled(current, request, now);
        } catch (ClaimsOpen open) {
            return new Decision.Allocate(open.claims(), granted);
        }
    }

    /** Whether decisions can take long. */
    public boolean isSlow() {
        return rules.isSlow();
    }

    /** Allocates the unique values for objects of this kind. */
    public Allocator allocator() {
        return rules.allocator();
    }

    /** The allocated values that a committed write has given up. */
    public List<AllocationRequest> released(@Nullable StoredObject before, @Nullable StoredObject next) {
        return before == null ? List.of() : rules.released(before, next);
    }

    private Decision settled(@Nullable StoredObject stored, WriteRequest request, Instant now) {
        // As in Kubernetes, policies and webhooks decide about a new object before its name is found to be taken.
        StoredObject current = Drafts.isPreview(request) ? null : stored;
        if (request.options().deadline().isBefore(now)) {
            throw ApiException.timeout("the request's deadline has passed before it was executed", 1);
        }
        Admission admission = request.options().admission();
        if (admission != null) {
            admission.check(request.key(), current);
        }
        // A deletion only changes metadata, which all versions have in common.
        if (current != null && !(request instanceof WriteRequest.Delete)) {
            Renewal.check(kind, current, request.options().renewal());
        }
        Decision decision = switch (request) {
            case WriteRequest.Create create -> create(current, create, now);
            case WriteRequest.Update update -> {
                StoredObject present = present(current, request);
                boolean isWhole =
                        update.subresource().isEmpty() || update.subresource().equals(STATUS);
                if (kind.updatesNeedVersion() && isWhole) {
                    Preconditions.requireVersion(kind, present, update.object());
                }
                yield change(
                        present, Before.of(present, update.options(), format), update, update.object(), "update", now);
            }
            case WriteRequest.Patch patch -> patch(current, patch, now);
            case WriteRequest.Delete delete -> deletions.decide(present(current, request), delete, now);
        };
        if (decision instanceof Decision.Persist persist && !(request instanceof WriteRequest.Delete)) {
            rules.authorize(
                    request.options().caller(), current, persist.answer().object());
        }
        return decision;
    }

    private static StoredObject present(@Nullable StoredObject current, WriteRequest request) {
        if (current == null) {
            throw ApiException.notFound(request.key());
        }
        return current;
    }

    private Decision create(@Nullable StoredObject current, WriteRequest.Create create, Instant now) {
        if (current != null) {
            throw ApiException.alreadyExists(create.key());
        }
        ObjectNode object = create.object();
        if (!create.options().dryRun()) {
            Preconditions.refuseVersion(object);
        }
        ObjectNode sent = (create.sent() == null ? object : create.sent()).deepCopy();
        List<String> warnings = complete(object, create, now);
        Drafts.own(object, ownersOfNew(sent, create.options(), now));
        return JournalEntries.warn(
                JournalEntries.created(create.key(), object, create.options(), "create", now), warnings);
    }

    /** As in Kubernetes, the creator owns what it has sent and the defaults, but nothing that the cluster has added. */
    private JsonNode ownersOfNew(ObjectNode sent, WriteOptions options, Instant now) {
        format.complete(sent);
        if (kind.subresource(STATUS) != null) {
            sent.remove(STATUS);
        }
        track(null, sent, options, "", now);
        return sent.path("metadata").path("managedFields");
    }

    /** Completes and validates a new object from a client, and returns the warnings for the client. */
    private List<String> complete(ObjectNode object, WriteRequest request, Instant now) {
        String name = request.key().name();
        List<String> ofSent = ObjectWarnings.sent(kind, object);
        List<String> warnings = Warnings.join(ofKind(), ofSent);
        ObjectMetaFields.initialize(object, uids.get(), now, rules.countsGenerations());
        rules.prepareCreate(object, now);
        rules.recordCreator(object, request.options().caller());
        warnings = Warnings.join(warnings, GatedFields.drop(kind, null, object));
        format.complete(object);
        format.completeChanges(MissingNode.getInstance(), object);
        rules.applyAllocations(object, granted);
        try {
            refuse(format.create(object), name);
        } catch (ApiException refusal) {
            throw refusal.withWarnings(ofSent);
        }
        refuse(rules.validate(null, object), name);
        claim(null, object);
        warnings = Warnings.join(warnings, rules.warnings(null, object));
        return Warnings.join(warnings, ObjectWarnings.create(kind, object));
    }

    private Decision patch(@Nullable StoredObject current, WriteRequest.Patch patch, Instant now) {
        if (current == null) {
            if (patch.type() != PatchType.APPLY || !patch.subresource().isEmpty()) {
                throw ApiException.notFound(patch.key());
            }
            return applyNew(patch, now);
        }
        Before before = Before.of(current, patch.options(), format);
        Patching.Patched patched = patching.apply(
                format.renewed(Renewal.tree(current, patch.options().renewal())), patch, now);
        Patching.checkName(patch.key(), patched.object());
        try {
            Decision decision = patch.type() == PatchType.APPLY
                    ? applied(current, before, patch, patched.object(), now)
                    : change(current, before, patch, patched.object(), "patch", now);
            return JournalEntries.warn(decision, patched.warnings());
        } catch (ApiException refusal) {
            throw refusal.withWarnings(patched.warnings());
        }
    }

    /** Server-side apply to an object that does not exist creates it. */
    private Decision applyNew(WriteRequest.Patch patch, Instant now) {
        String refusal = patch.options().noCreation();
        if (refusal != null) {
            throw ApiException.forbidden(patch.key(), refusal);
        }
        Patching.Patched patched = patching.applyNew(patch, now);
        ObjectNode object = Drafts.admitted(patched.object(), patch.options());
        String uid = object.path("metadata").path("uid").asText("");
        if (!uid.isEmpty()) {
            throw ApiException.conflict(
                    patch.key(),
                    "uid mismatch: the provided object specified uid " + uid + ", and no existing object was found");
        }
        JsonNode managed = object.path("metadata").path("managedFields");
        List<String> warnings = complete(object, patch, now);
        Drafts.own(object, managed);
        return JournalEntries.warn(
                JournalEntries.created(patch.key(), object, patch.options(), "apply", now),
                Warnings.join(patched.warnings(), warnings));
    }

    /** Warnings that clients receive when they create an object of this kind. */
    private List<String> ofKind() {
        return kind.onlyStored()
                ? List.of(kind.apiVersion() + " " + kind.kind()
                        + " is only stored: nothing in this cluster acts on it yet")
                : List.of();
    }

    /** As {@link #change}, but server-side apply has already set the owners of fields. */
    private Decision applied(
            StoredObject current, Before before, WriteRequest.Patch patch, ObjectNode merged, Instant now) {
        Preconditions.check(current, merged);
        JsonNode managed = merged.path("metadata").path("managedFields");
        List<String> old = new ArrayList<>();
        ObjectNode next =
                result(current, before.normal(), patch, merged, draft -> Drafts.own(draft, managed), old, now);
        List<DomainEvent> facts = rules.facts(before.normal(), next);
        Decision decision = JournalEntries.changed(current, before, next, rules, facts, patch.options(), "apply", now);
        return JournalEntries.warn(decision, warnings(patch.subresource(), before, next, old));
    }

    private Decision change(
            StoredObject current, Before before, WriteRequest request, ObjectNode body, String verb, Instant now) {
        String subresource = request.subresource();
        WriteOptions options = request.options();
        Preconditions.check(current, body);
        if (subresource.equals("eviction")) {
            return deletions.evict(current, body, options, now);
        }
        List<String> old = new ArrayList<>();
        ObjectNode next = result(
                current,
                before.normal(),
                request,
                body,
                draft -> track(before.normal(), draft, options, subresource, now),
                old,
                now);
        List<DomainEvent> facts = new ArrayList<>(List.of(new DomainEvent.Updated(subresource)));
        facts.addAll(rules.facts(before.normal(), next));
        return JournalEntries.warn(
                JournalEntries.changed(current, before, next, rules, facts, options, verb, now),
                warnings(subresource, before, next, old));
    }

    /** @param old about what was wrong before */
    private List<String> warnings(String subresource, Before before, ObjectNode next, List<String> old) {
        if (!subresource.isEmpty()) {
            return old;
        }
        List<String> all = Warnings.join(old, ObjectWarnings.update(kind, before.normal(), next));
        return Warnings.join(all, rules.warnings(before.normal(), next));
    }

    /**
     * The object to store: the result of the request, or what admission has made of it.
     *
     * @param owners sets the owners of the fields in the result of the request
     */
    private ObjectNode result(
            StoredObject current,
            ObjectNode before,
            WriteRequest request,
            ObjectNode body,
            Consumer<ObjectNode> owners,
            List<String> warnings,
            Instant now) {
        boolean isDraft = Drafts.isDraft(request.options());
        ObjectEngine engine = isDraft ? new ObjectEngine(this, granted, uids, false) : this;
        ObjectNode draft = engine.candidate(current, before, request.subresource(), body, warnings, now);
        owners.accept(draft);
        ObjectNode admitted = Drafts.admitted(draft, request.options());
        if (admitted == draft) {
            return draft;
        }
        JsonNode managed = admitted.path("metadata").path("managedFields");
        ObjectNode next = candidate(current, before, request.subresource(), admitted, warnings, now);
        Drafts.own(next, managed);
        return next;
    }

    /** The next object: applies the parts of the body that the subresource allows, adds defaults, and validates. */
    private ObjectNode candidate(
            StoredObject current,
            ObjectNode before,
            String subresource,
            ObjectNode body,
            List<String> warnings,
            Instant now) {
        warnings.clear(); // those of a draft
        boolean isStatus = subresource.equals(STATUS);
        ObjectNode next = new WritableParts(kind, rules).take(current.key(), before, subresource, body, now);
        GatedFields.drop(kind, before, next);
        format.complete(next);
        format.emptyParts().removeAdded(before, next);
        if (isStatus) {
            rules.recordTransitions(before, next, now);
        } else {
            format.completeChanges(before, next);
            rules.applyAllocations(next, granted);
        }
        refuse(format.update(subresource, before, next, warnings), current.key().name());
        if (!isStatus) {
            // As in Kubernetes, binding a pod to a node does not change its generation.
            if (rules.countsGenerations() && !subresource.equals(BINDING)) {
                ObjectMetaFields.countGeneration(before, next, rules.countedMetadata());
            }
            refuse(rules.validate(before, next), current.key().name());
            claim(before, next);
        }
        return next;
    }

    private void track(
            @Nullable ObjectNode before, ObjectNode next, WriteOptions options, String subresource, Instant now) {
        if (subresource.equals(BINDING)) {
            return; // as in Kubernetes, nobody owns what a binding sets
        }
        ManagedFields.track(
                before,
                next,
                schema,
                options.fieldManager(),
                subresource,
                next.path("apiVersion").asText(),
                now);
    }

    private void refuse(List<FieldError> errors, String name) {
        if (isFinal && !errors.isEmpty()) {
            throw ApiException.invalid(kind.group(), kind.kind(), name, errors);
        }
    }
}
