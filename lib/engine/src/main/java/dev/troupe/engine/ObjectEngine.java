package dev.troupe.engine;

import dev.troupe.api.ApiException;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.apply.OwnerVersions;
import dev.troupe.api.format.ObjectFormat;
import dev.troupe.api.format.ObjectFormats;
import dev.troupe.protocol.object.Admission;
import dev.troupe.protocol.object.Renewal;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UnreadableObjects;
import dev.troupe.protocol.object.WriteRequest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides about the writes to objects of one kind: a function from the current object, a request and the time to a
 * {@link Decision}. It keeps no state and does no I/O, so one engine serves all entities of its kind, on any thread.
 *
 * <p>Each write takes these steps, and an {@link ApiException} refuses it at any of them:
 *
 * <ol>
 *   <li>The request must still be current: its deadline has not passed, and admission and conversion webhooks have seen
 *       this revision of the object.
 *   <li>The class for its verb computes and validates the result: {@link ObjectCreation}, {@link ObjectUpdate} or
 *       {@link DeletionHandling}. The kind adds its own rules through its {@link ResourceStrategy}. The result for
 *       another version of a custom kind comes with the request ({@link DecidedWrites}).
 *   <li>If a valid result needs unique values, such as a cluster IP, the decision is {@link Decision.Allocate}. The entity
 *       gets them from the {@link #allocator}, and asks again from the first step.
 *   <li>{@link JournalEntries} makes the row, or only an answer if nothing has changed.
 *   <li>The finished object must be within the {@link ObjectLimits}, so that everybody can read it again.
 *   <li>The strategy checks that the caller may write this content: a role, for example, must not grant more than its
 *       author has.
 * </ol>
 */
public final class ObjectEngine {
    private final KindDefinition kind;
    private final ResourceStrategy strategy;
    private final ObjectCreation creation;
    private final ObjectUpdate update;
    private final DeletionHandling deletion;
    private final DecidedWrites decided;
    private final ObjectLimits limits;

    /**
     * An engine for objects that no node reads.
     *
     * @param uids generates the uids of new objects
     */
    public ObjectEngine(KindDefinition kind, ResourceStrategy strategy, Supplier<String> uids) {
        this(kind, strategy, ObjectFormats.of(kind), OwnerVersions.ALIKE, uids);
    }

    /**
     * An engine for any version of a custom kind. Each write of an existing object must bring a {@link Renewal} in that
     * version.
     *
     * @param kind the kind's definition, with the subresources of that version
     * @param versions may wait for a webhook, and so may the decisions
     */
    public ObjectEngine(
            KindDefinition kind,
            ResourceStrategy strategy,
            ObjectFormat format,
            OwnerVersions versions,
            Supplier<String> uids) {
        this.kind = kind;
        this.strategy = strategy;
        this.deletion = new DeletionHandling(kind, strategy, format);
        this.creation = new ObjectCreation(kind, strategy, format, uids);
        this.update = new ObjectUpdate(kind, strategy, format, versions, deletion);
        this.decided = new DecidedWrites(kind, strategy, format, uids);
        this.limits = new ObjectLimits(kind, format);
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
     * @param stored the current object, null if there is none
     * @param allocated the values, by the paths of their {@link AllocationRequest}s
     * @param uid the uid if this creates the object; empty for any
     */
    public Decision decide(
            @Nullable StoredObject stored,
            WriteRequest request,
            Map<String, String> allocated,
            String uid,
            Instant now) {
        if (stored != null && UnreadableObjects.isPlaceholder(stored)) {
            return deletion.removeUnreadable(stored, request, now);
        }
        // As in Kubernetes, policies and webhooks decide about a new object before its name is found to be taken.
        StoredObject current = Drafts.isPreview(request) ? null : stored;
        refuseIfStale(current, request, now);
        WriteAttempt attempt = new WriteAttempt(request, allocated, uid, now);
        boolean isDecided = request.options().decided() != null;
        Decision decision = isDecided ? decided.store(current, attempt) : compute(current, attempt);
        if (decision instanceof Decision.Persist persist && !(request instanceof WriteRequest.Delete)) {
            StoredObject next = persist.answer().object();
            limits.require(current, next, request.subresource());
            if (!isDecided) {
                strategy.authorizeRequest(request, current, next);
            }
        }
        return decision;
    }

    /** Pekko would end the JVM at a StackOverflowError, and the client's retry would end the next node. */
    private Decision compute(@Nullable StoredObject current, WriteAttempt attempt) {
        try {
            return computeByVerb(current, attempt);
        } catch (StackOverflowError e) {
            throw ApiException.badRequest("the object, or an expression in it, is nested too deeply");
        }
    }

    private Decision computeByVerb(@Nullable StoredObject current, WriteAttempt attempt) {
        WriteRequest request = attempt.request();
        return switch (request) {
            case WriteRequest.Create create -> creation.create(current, create, attempt);
            case WriteRequest.Update replace -> update.replace(requireExisting(current, request), replace, attempt);
            case WriteRequest.Patch patch ->
                current == null && attempt.isApply() && patch.subresource().isEmpty()
                        ? creation.apply(patch, attempt)
                        : update.patch(requireExisting(current, request), patch, attempt);
            case WriteRequest.Delete delete ->
                deletion.decide(requireExisting(current, request), delete, attempt.now());
        };
    }

    /** Whether decisions can take long. */
    public boolean isSlow() {
        return strategy.isSlow();
    }

    /** Allocates the unique values for objects of this kind. */
    public Allocator allocator() {
        return strategy.allocator();
    }

    /** The allocated values that a committed write has given up. */
    public List<AllocationRequest> released(@Nullable StoredObject before, @Nullable StoredObject next) {
        return before == null ? List.of() : strategy.released(before, next);
    }

    private void refuseIfStale(@Nullable StoredObject current, WriteRequest request, Instant now) {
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
    }

    private static StoredObject requireExisting(@Nullable StoredObject current, WriteRequest request) {
        if (current == null) {
            throw ApiException.notFound(request.key());
        }
        return current;
    }
}
