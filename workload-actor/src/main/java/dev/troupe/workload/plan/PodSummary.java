package dev.troupe.workload.plan;

import com.fasterxml.jackson.core.io.NumberInput;
import dev.troupe.api.PodLifecycle;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.view.ConditionView;
import dev.troupe.api.view.ContainerStatusView;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.api.view.PodStatusView;
import dev.troupe.api.view.PodView;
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
 * What workload controllers keep of a pod. It is read from the {@link PodView} once for each change.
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
        return of(pod, null);
    }

    /**
     * @param sibling lends its labels and its controller's uid if they are equal. A pass over thousands of pods then finds
     *     them in the processor's cache.
     */
    public static PodSummary of(StoredObject pod, @Nullable PodSummary sibling) {
        PodView view = pod.asPod();
        PodStatusView status = view.status();
        ConditionView readiness = status.condition("Ready");
        boolean ready = readiness.isTrue();
        Instant readySince = ready ? readiness.lastTransitionTime() : null;
        int restarts = 0;
        for (ContainerStatusView container : status.containerStatuses()) {
            restarts = Math.max(restarts, container.restartCount());
        }
        ConditionView loss = status.condition(NodeLost.CONDITION);
        boolean lost = loss.isTrue();
        Instant returnedAt = lost ? null : loss.lastTransitionTime();
        ObjectHeader header = pod.header();
        ObjectMetaView metadata = view.metadata();
        String controller = header.controllerUid();
        return new PodSummary(
                pod.key(),
                header.uid(),
                sibling != null && sibling.labels.equals(header.labels()) ? sibling.labels : header.labels(),
                sibling != null && sibling.controllerUid.equals(controller) ? sibling.controllerUid : controller,
                header.nodeName(),
                status.phase().intern(),
                header.terminating(),
                ready,
                readySince,
                restarts,
                NumberInput.parseAsInt(metadata.annotation(DELETION_COST), 0),
                ExclusivePods.is(metadata.annotations()),
                lost && !ready,
                returnedAt,
                metadata.creationTimestamp());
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
        return PodLifecycle.isFinished(phase);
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
