package dev.troupe.controller;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.journal.Cause;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteRequest.PatchType;
import dev.troupe.protocol.object.WriteResponse;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes objects for a controller: under its name, each write with a deadline. */
public final class ObjectWriter {
    private static final Logger LOG = LoggerFactory.getLogger(ObjectWriter.class);

    private final Controller.Context context;
    private final String component;
    private final UserInfo caller;
    private final FailureLog failures;
    private final @Nullable Cause cause;

    /**
     * @param component the name of the controller's service account and role, also the manager in managedFields
     */
    public ObjectWriter(Controller.Context context, String component) {
        this.context = context;
        this.component = component;
        this.caller = UserInfo.controller(component);
        this.failures = new FailureLog(LOG, component);
        this.cause = null;
    }

    private ObjectWriter(ObjectWriter writer, @Nullable Cause cause) {
        this.context = writer.context;
        this.component = writer.component;
        this.caller = writer.caller;
        this.failures = writer.failures;
        this.cause = cause;
    }

    /** Returns a writer whose writes record this cause for {@code troupe why}. Null records no cause. */
    public ObjectWriter because(@Nullable Cause cause) {
        return new ObjectWriter(this, cause);
    }

    public CompletionStage<WriteResponse> create(ResourceKey key, ObjectNode object) {
        return write(new WriteRequest.Create(key, object, options()));
    }

    /** Replaces the whole object except its status. */
    public CompletionStage<WriteResponse> update(ResourceKey key, ObjectNode object) {
        return update(key, "", object);
    }

    /**
     * @param subresource the name of the subresource in the path of the object, for example {@code finalize}
     */
    public CompletionStage<WriteResponse> update(ResourceKey key, String subresource, ObjectNode object) {
        return write(new WriteRequest.Update(key, subresource, object, options()));
    }

    public CompletionStage<WriteResponse> merge(ResourceKey key, ObjectNode patch) {
        return patch(key, "", PatchType.MERGE, patch);
    }

    public CompletionStage<WriteResponse> strategic(ResourceKey key, ObjectNode patch) {
        return patch(key, "", PatchType.STRATEGIC, patch);
    }

    public CompletionStage<WriteResponse> status(ResourceKey key, ObjectNode patch) {
        return patch(key, "status", PatchType.MERGE, patch);
    }

    /** Merges lists by their keys, as conditions require. */
    public CompletionStage<WriteResponse> strategicStatus(ResourceKey key, ObjectNode patch) {
        return patch(key, "status", PatchType.STRATEGIC, patch);
    }

    /** Deletes the object with background propagation, only if it still has this uid. */
    public CompletionStage<WriteResponse> delete(ResourceKey key, String uid) {
        return delete(key, uid, "Background");
    }

    /** Deletes the object if it still has this uid. The propagation is Background, Foreground or Orphan. */
    public CompletionStage<WriteResponse> delete(ResourceKey key, String uid, String propagation) {
        return write(new WriteRequest.Delete(key, null, propagation, uid, null, options()));
    }

    /** Deletes a pod immediately, because no node agent can stop it any more. */
    public CompletionStage<WriteResponse> deleteNow(ResourceKey key, String uid) {
        return write(new WriteRequest.Delete(key, 0L, null, uid, null, options()));
    }

    /** Deletes the object only if it has not changed since. */
    public CompletionStage<WriteResponse> deleteUnchanged(StoredObject object) {
        String revision = Long.toString(object.revision());
        return write(new WriteRequest.Delete(
                object.key(), null, null, object.header().uid(), revision, options()));
    }

    private CompletionStage<WriteResponse> patch(
            ResourceKey key, String subresource, PatchType type, ObjectNode patch) {
        return write(new WriteRequest.Patch(key, subresource, type, Json.write(patch), options()));
    }

    private CompletionStage<WriteResponse> write(WriteRequest request) {
        return context.objects().write(request).whenComplete((written, refused) -> {
            if (refused != null && isExpected(refused)) {
                LOG.debug("{}: cannot write {}: {}", component, request.key(), Failures.text(refused));
            } else if (refused != null) {
                failures.warn("write", request.key(), refused);
            }
        });
    }

    private WriteOptions options() {
        return WriteOptions.internal(caller, component, context.clock().instant())
                .because(cause);
    }

    /** Returns the ApiException of a failed stage. Other exceptions become an internal error. */
    public static ApiException refusal(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        return cause instanceof ApiException refusal ? refusal : ApiException.internal(Failures.text(cause));
    }

    /** Returns whether a request has only lost a race with another writer, as happens in a healthy cluster. */
    public static boolean isExpected(Throwable failure) {
        ApiException refusal = refusal(failure);
        return gone(refusal) || namespaceEnds(refusal);
    }

    /** Returns whether the namespace is being deleted, and so takes no new objects. */
    public static boolean namespaceEnds(ApiException refusal) {
        return refusal.causes().stream().anyMatch(cause -> cause.reason().equals("NamespaceTerminating"));
    }

    /** Returns whether the object was deleted or replaced by another one. */
    public static boolean gone(ApiException refusal) {
        return refusal.code() == 404 || refusal.code() == 409;
    }
}
