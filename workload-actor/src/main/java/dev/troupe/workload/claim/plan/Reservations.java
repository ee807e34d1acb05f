package dev.troupe.workload.claim.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.PodResourceClaims;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The users of a claim, in {@code status.reservedFor}. Each patch is valid only for the revision of the claim that it was made from. */
public final class Reservations {
    private static final int USERS_MAX = 256;

    private Reservations() {}

    /** A pod for which a claim is reserved. */
    public record User(ResourceKey key, String uid) {
        /** Whether this is the pod, and not another one of its name. */
        public boolean is(StoredObject pod) {
            return pod.header().uid().equals(uid);
        }
    }

    /** The pods among the users. Users of other kinds belong to other controllers. */
    public static List<User> pods(StoredObject claim) {
        return users(claim)
                .valueStream()
                .filter(Reservations::isPod)
                .map(user -> new User(
                        new ResourceKey(Resources.PODS, claim.key().namespace(), Json.text(user, "name")),
                        Json.text(user, "uid")))
                .toList();
    }

    /** Whether none of the pod's containers runs or will run. A terminating pod on a node may still run. */
    public static boolean isDone(StoredObject pod) {
        return pod.asPod().status().isFinished()
                || (pod.header().terminating() && pod.header().nodeName().isEmpty());
    }

    public static boolean isUnused(StoredObject claim) {
        return users(claim).isEmpty();
    }

    public static boolean isAllocated(StoredObject claim) {
        return claim.view().path("status").path("allocation").isObject();
    }

    public static boolean isReservedFor(StoredObject claim, StoredObject pod) {
        return pods(claim).stream().anyMatch(user -> user.is(pod));
    }

    /** The status patch that adds a pod; empty if the pod is a user already, or cannot become one. */
    public static Optional<ObjectNode> reserve(StoredObject claim, StoredObject pod) {
        if (!isAllocated(claim)
                || claim.header().terminating()
                || users(claim).size() >= USERS_MAX
                || isReservedFor(claim, pod)) {
            return Optional.empty();
        }
        ObjectNode patch = patch(claim);
        ArrayNode users = patch.putObject("status").putArray("reservedFor");
        users(claim).forEach(user -> users.add(user.deepCopy()));
        users.addObject()
                .put("resource", Resources.PODS)
                .put("name", pod.key().name())
                .put("uid", pod.header().uid());
        return Optional.of(patch);
    }

    /**
     * The status patch that removes pods, and with the last user the devices; empty if nothing changes. A claim that never had a user
     * keeps its devices until it is deleted, and so does one without the finalizer, which no scheduler has allocated.
     *
     * @param ended the uids of the pods that certainly do not run
     */
    public static Optional<ObjectNode> release(StoredObject claim, Set<String> ended) {
        ArrayNode rest = Json.array();
        users(claim)
                .valueStream()
                .filter(user -> !isPod(user) || !ended.contains(Json.text(user, "uid")))
                .forEach(user -> rest.add(user.deepCopy()));
        boolean shrinks = rest.size() < users(claim).size();
        boolean frees = rest.isEmpty()
                && isAllocated(claim)
                && hasFinalizer(claim)
                && (shrinks || claim.header().terminating());
        if (!shrinks && !frees) {
            return Optional.empty();
        }
        ObjectNode patch = patch(claim);
        ObjectNode status = patch.putObject("status");
        status.set("reservedFor", rest.isEmpty() ? status.nullNode() : rest);
        if (frees) {
            status.putNull("allocation").putNull("devices");
        }
        return Optional.of(patch);
    }

    /** The patch that removes the finalizer of a claim without devices; empty for other claims. */
    public static Optional<ObjectNode> unprotect(StoredObject claim) {
        if (isAllocated(claim) || !hasFinalizer(claim)) {
            return Optional.empty();
        }
        ObjectNode patch = patch(claim);
        ArrayNode rest = Json.child(patch, "metadata").putArray("finalizers");
        claim.metadata().finalizers().stream()
                .filter(name -> !name.equals(PodResourceClaims.FINALIZER))
                .forEach(rest::add);
        return Optional.of(patch);
    }

    private static boolean hasFinalizer(StoredObject claim) {
        return claim.metadata().finalizers().contains(PodResourceClaims.FINALIZER);
    }

    private static JsonNode users(StoredObject claim) {
        return claim.view().path("status").path("reservedFor");
    }

    private static boolean isPod(JsonNode user) {
        return Json.text(user, "apiGroup").isEmpty()
                && Json.text(user, "resource").equals(Resources.PODS);
    }

    private static ObjectNode patch(StoredObject claim) {
        ObjectNode patch = Json.object();
        patch.putObject("metadata")
                .put("uid", claim.header().uid())
                .put("resourceVersion", Long.toString(claim.revision()));
        return patch;
    }
}
