package dev.troupe.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.Timestamps;
import dev.troupe.protocol.object.Admission;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.protocol.object.WriteResponse.Outcome;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The result of writes: the part of {@link InMemoryCluster} that corresponds to entities in a real cluster. */
final class Writes implements InMemoryCluster.Rules {
    private static final long DEFAULT_GRACE_SECONDS = 30;
    private static final String MODIFIED =
            "the object has been modified; please apply your changes to the latest version and try again";

    private final InstantSource clock;
    private long created;

    Writes(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public WriteResponse decide(WriteRequest request, @Nullable StoredObject before) {
        Admission admission = request.options().admission();
        if (admission == null) {
            return result(request, before);
        }
        admission.check(request.key(), before);
        WriteResponse result = result(request, before);
        ObjectNode admitted = admission.object();
        return admitted == null || before == null ? result : replaced(before, admitted.deepCopy());
    }

    private WriteResponse result(WriteRequest request, @Nullable StoredObject before) {
        if (request instanceof WriteRequest.Create create) {
            if (before != null) {
                throw ApiException.alreadyExists(create.key());
            }
            return written(create.key(), created(create), Outcome.CREATED);
        }
        if (before == null) {
            throw ApiException.notFound(request.key());
        }
        return switch (request) {
            case WriteRequest.Create create -> throw new IllegalStateException("handled above: " + create.key());
            case WriteRequest.Update update -> update(update, before);
            case WriteRequest.Patch patch -> patch(patch, before);
            case WriteRequest.Delete delete -> delete(delete, before);
        };
    }

    private ObjectNode created(WriteRequest.Create request) {
        ObjectNode tree = request.object().deepCopy();
        Json.child(tree, "metadata")
                .put("name", request.key().name())
                .put("uid", new UUID(0x7e57L, ++created).toString())
                .put("creationTimestamp", Timestamps.format(clock.instant()))
                .put("generation", 1);
        if (request.key().resource().equals(Resources.PODS)
                && !tree.path("status").has("phase")) {
            Json.child(tree, "status").put("phase", "Pending");
        }
        return tree;
    }

    private WriteResponse update(WriteRequest.Update request, StoredObject before) {
        ObjectNode tree = before.tree();
        checkPreconditions(request.key(), tree, request.object());
        switch (request.subresource()) {
            case "" -> {
                ObjectNode next = request.object().deepCopy();
                setOrRemove(next, "status", tree.get("status"));
                keepSystemFields(tree, next);
                return replaced(before, next);
            }
            case "status" -> setOrRemove(tree, "status", request.object().get("status"));
            case "scale" ->
                Json.child(tree, "spec")
                        .set("replicas", request.object().path("spec").path("replicas"));
            case "binding" -> bind(request, tree);
            default -> throw ApiException.noSuchPath();
        }
        return replaced(before, tree);
    }

    private void bind(WriteRequest.Update request, ObjectNode pod) {
        ObjectNode spec = Json.child(pod, "spec");
        String node = Json.text(request.object().path("target"), "name");
        if (spec.hasNonNull("nodeName")) {
            throw ApiException.conflict(
                    request.key(),
                    "pod " + request.key().name() + " is already assigned to node \"" + Json.text(spec, "nodeName")
                            + "\"");
        }
        spec.put("nodeName", node);
        request.object()
                .at("/metadata/annotations")
                .properties()
                .forEach(entry ->
                        Json.child(Json.child(pod, "metadata"), "annotations").set(entry.getKey(), entry.getValue()));
        ObjectNode patch = Json.object();
        patch.putObject("status")
                .putArray("conditions")
                .addObject()
                .put("type", "PodScheduled")
                .put("status", "True")
                .put("lastTransitionTime", Timestamps.format(clock.instant()))
                .putNull("reason")
                .putNull("message");
        Merge.merge(pod, patch, true);
    }

    private WriteResponse patch(WriteRequest.Patch request, StoredObject before) {
        ObjectNode patch = body(request);
        ObjectNode old = before.tree();
        checkPreconditions(request.key(), old, patch);
        ObjectNode next = old.deepCopy();
        switch (request.type()) {
            case MERGE -> Merge.merge(next, patch, false);
            case STRATEGIC -> Merge.merge(next, patch, true);
            case JSON, APPLY ->
                throw ApiException.unsupportedMediaType("the in-memory cluster does not support " + request.type());
        }
        if (request.subresource().equals("status")) {
            JsonNode status = next.get("status");
            JsonNode annotations = next.path("metadata").get("annotations");
            next = old.deepCopy();
            if (request.key().resource().equals(Resources.DEPLOYMENTS)) {
                setOrRemove(Json.child(next, "metadata"), "annotations", annotations);
            }
            setOrRemove(next, "status", status);
        } else {
            setOrRemove(next, "status", old.get("status"));
        }
        return replaced(before, next);
    }

    private static ObjectNode body(WriteRequest.Patch request) {
        try {
            return (ObjectNode) Json.read(request.body());
        } catch (UncheckedIOException e) {
            throw ApiException.badRequest("the patch is not JSON: " + e.getCause());
        }
    }

    /**
     * Returns the result for a complete new tree: unchanged, deleted because its last finalizer was removed, or
     * changed.
     */
    static WriteResponse replaced(StoredObject before, ObjectNode next) {
        ObjectNode old = before.tree();
        ObjectNode metadata = Json.child(next, "metadata");
        setOrRemove(metadata, "resourceVersion", old.path("metadata").get("resourceVersion"));
        if (next.equals(old)) {
            return written(before.key(), old, Outcome.UNCHANGED);
        }
        if (!next.path("spec").equals(old.path("spec"))) {
            metadata.put("generation", old.path("metadata").path("generation").asLong() + 1);
        }
        boolean finalized = metadata.hasNonNull("deletionTimestamp")
                && !old.path("metadata").path("finalizers").isEmpty()
                && metadata.path("finalizers").isEmpty();
        return written(before.key(), next, finalized ? Outcome.DELETED : Outcome.CHANGED);
    }

    private WriteResponse delete(WriteRequest.Delete request, StoredObject before) {
        ObjectNode tree = before.tree();
        ObjectNode metadata = Json.child(tree, "metadata");
        String uid = Json.text(metadata, "uid");
        if (request.uid() != null && !request.uid().equals(uid)) {
            throw ApiException.conflict(request.key(), precondition("UID", request.uid(), uid));
        }
        String version = Json.text(metadata, "resourceVersion");
        if (request.resourceVersion() != null && !request.resourceVersion().equals(version)) {
            throw ApiException.conflict(
                    request.key(), precondition("ResourceVersion", request.resourceVersion(), version));
        }
        long graceSeconds = graceSeconds(request, tree);
        if (graceSeconds == 0 && metadata.path("finalizers").isEmpty()) {
            return written(request.key(), tree, Outcome.DELETED);
        }
        if (metadata.hasNonNull("deletionTimestamp")
                && metadata.path("deletionGracePeriodSeconds").asLong() <= graceSeconds) {
            return written(request.key(), tree, Outcome.UNCHANGED);
        }
        metadata.put("deletionTimestamp", Timestamps.format(clock.instant().plusSeconds(graceSeconds)))
                .put("deletionGracePeriodSeconds", graceSeconds);
        return written(request.key(), tree, Outcome.DELETING);
    }

    private static WriteResponse written(ResourceKey key, ObjectNode tree, Outcome outcome) {
        return new WriteResponse(StoredObject.of(key, tree), outcome, List.of());
    }

    private static long graceSeconds(WriteRequest.Delete request, ObjectNode tree) {
        String phase = Json.text(tree.path("status"), "phase");
        if (!request.key().resource().equals(Resources.PODS)
                || Json.text(tree.path("spec"), "nodeName").isEmpty()
                || phase.equals("Succeeded")
                || phase.equals("Failed")) {
            return 0;
        }
        return request.gracePeriodSeconds() != null
                ? request.gracePeriodSeconds()
                : tree.path("spec").path("terminationGracePeriodSeconds").asLong(DEFAULT_GRACE_SECONDS);
    }

    private static void checkPreconditions(ResourceKey key, ObjectNode old, JsonNode request) {
        String uid = Json.text(request.path("metadata"), "uid");
        String oldUid = Json.text(old.path("metadata"), "uid");
        if (!uid.isEmpty() && !uid.equals(oldUid)) {
            throw ApiException.conflict(key, precondition("UID", uid, oldUid));
        }
        String version = Json.text(request.path("metadata"), "resourceVersion");
        if (!version.isEmpty() && !version.equals(Json.text(old.path("metadata"), "resourceVersion"))) {
            throw ApiException.conflict(key, MODIFIED);
        }
    }

    private static void keepSystemFields(ObjectNode old, ObjectNode next) {
        ObjectNode metadata = Json.child(next, "metadata");
        for (String field : new String[] {
            "uid", "creationTimestamp", "generation", "deletionTimestamp", "deletionGracePeriodSeconds"
        }) {
            setOrRemove(metadata, field, old.path("metadata").get(field));
        }
    }

    private static void setOrRemove(ObjectNode node, String field, @Nullable JsonNode value) {
        if (value == null || value.isMissingNode()) {
            node.remove(field);
        } else {
            node.set(field, value);
        }
    }

    private static String precondition(String what, String asked, String found) {
        return "Precondition failed: " + what + " in precondition: " + asked + ", " + what + " in object meta: "
                + found;
    }
}
