package dev.troupe.workload.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Timestamps;
import dev.troupe.protocol.object.ObjectHeader;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.ExclusivePods;
import dev.troupe.protocol.pod.NodeLost;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a pod that workload controllers need, parsed once for each change.
 *
 * @param controllerUid the uid of the owner that controls the pod, empty for an orphan
 * @param nodeName empty while the pod is not bound
 * @param readySince the last transition of the Ready condition, null if it is not True or has no time
 * @param restarts the highest restart count of its containers
 * @param exclusive whether no replacement may be created before the pod is deleted
 * @param nodeLost whether the pod is to be replaced while its node is lost
 * @param returnedAt when its node came back after that, null if it has not
 * @param deletionCost the annotation controller.kubernetes.io/pod-deletion-cost, 0 without it
 */
public record PodSummary(
        ResourceKey key,
        String uid,
        Map<String, String> labels,
        String controllerUid,
        String nodeName,
        String phase,
        boolean terminating,
        boolean ready,
        @Nullable Instant readySince,
        int restarts,
        int deletionCost,
        boolean exclusive,
        boolean nodeLost,
        @Nullable Instant returnedAt,
        Instant createdAt) {
    private static final String DELETION_COST = "controller.kubernetes.io/pod-deletion-cost";

    public static PodSummary of(StoredObject pod) {
        return of(pod, pod.tree());
    }

    /** As {@link #of(StoredObject)}, for callers that have parsed the pod already. */
    public static PodSummary of(StoredObject pod, ObjectNode tree) {
        JsonNode status = tree.path("status");
        boolean ready = Conditions.isTrue(tree, "Ready");
        Instant readySince =
                ready ? Timestamps.parse(Json.text(Conditions.find(tree, "Ready"), "lastTransitionTime")) : null;
        int restarts = 0;
        for (JsonNode container : status.path("containerStatuses")) {
            restarts = Math.max(restarts, container.path("restartCount").asInt());
        }
        JsonNode loss = Conditions.find(tree, NodeLost.CONDITION);
        boolean lost = Json.text(loss, "status").equals("True");
        // Agents of older versions do not know the condition, and only report the pod as ready again.
        Instant returnedAt = lost ? readySince : Timestamps.parse(Json.text(loss, "lastTransitionTime"));
        ObjectHeader header = pod.header();
        Instant createdAt = Timestamps.parse(Json.text(tree.path("metadata"), "creationTimestamp"));
        return new PodSummary(
                pod.key(),
                header.uid(),
                header.labels(),
                Owners.controllerUid(header),
                header.nodeName(),
                Json.text(status, "phase"),
                header.terminating(),
                ready,
                readySince,
                restarts,
                tree.path("metadata").path("annotations").path(DELETION_COST).asInt(0),
                ExclusivePods.is(tree),
                lost && !ready,
                returnedAt,
                createdAt == null ? Instant.EPOCH : createdAt);
    }

    /** Whether the pod counts as a replica: it is neither finished nor being deleted. */
    public boolean active() {
        return !terminating && !finished();
    }

    /** Whether the pod does not count any more but prevents a replacement, because it may still run. */
    public boolean holdsPlace() {
        return exclusive && terminating && !finished();
    }

    /** Whether its containers have terminated and will not restart. */
    public boolean finished() {
        return phase.equals("Succeeded") || phase.equals("Failed");
    }

    /** The time until the next of these ready pods becomes available; null if there is none. */
    public static @Nullable Duration untilAvailable(Collection<PodSummary> pods, int minReadySeconds, Instant now) {
        Duration soonest = null;
        for (PodSummary pod : pods) {
            if (pod.readySince() == null || pod.available(minReadySeconds, now)) {
                continue;
            }
            Duration wait = Duration.between(now, pod.readySince().plusSeconds(minReadySeconds));
            soonest = soonest == null || wait.compareTo(soonest) < 0 ? wait : soonest;
        }
        return soonest;
    }

    /** Whether the pod has been ready for at least this time. */
    public boolean available(int minReadySeconds, Instant now) {
        return ready
                && (minReadySeconds == 0
                        || (readySince != null
                                && !readySince.plusSeconds(minReadySeconds).isAfter(now)));
    }
}
