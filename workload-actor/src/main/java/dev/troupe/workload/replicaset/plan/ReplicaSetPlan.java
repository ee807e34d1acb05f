package dev.troupe.workload.replicaset.plan;

import dev.troupe.api.view.PodView;
import dev.troupe.workload.plan.PendingPodLimit;
import dev.troupe.workload.plan.PodDeletionOrder;
import dev.troupe.workload.plan.PodSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which pods a ReplicaSet creates, deletes, adopts and releases next.
 *
 * <p>The replacement of a pod is decided here. A pod that is deleted, has finished, or has the condition {@code
 * NodeLost} does not count as a replica, so the set creates another. {@code LostNodePods} sets that condition after the
 * loss of a node. A terminating exclusive pod is replaced only when it has finished or is gone, and {@link
 * FailedReplicas} delays the replacement of pods that keep failing.
 *
 * @param adopt orphans that match its selector
 * @param release its pods whose labels do not match any more
 * @param create the number of missing pods
 * @param delete the surplus pods
 * @param replicas the pods that count, including those to be adopted
 * @param stopping the number of its pods that are being deleted
 * @param again the delay until more pods may be created, null if there is nothing to wait for
 */
public record ReplicaSetPlan(
        List<PodSummary> adopt,
        List<PodSummary> release,
        int create,
        List<PodSummary> delete,
        List<PodSummary> replicas,
        int stopping,
        @Nullable Duration again) {

    /** The maximum number of pods created or deleted at once, so that users can still correct a wrong number. */
    public static final int BURST_REPLICAS = 500;

    /**
     * @param pods all pods that the set owns, and orphans that match its selector
     * @param podsOnNode see {@link PodDeletionOrder#first}; called only if pods are to be deleted
     */
    public static ReplicaSetPlan decide(
            ReplicaSetFacts set, Collection<PodSummary> pods, Supplier<Map<String, Integer>> podsOnNode, Instant now) {
        List<PodSummary> adopt = new ArrayList<>();
        List<PodSummary> release = new ArrayList<>();
        List<PodSummary> replicas = new ArrayList<>();
        List<PodSummary> failed = new ArrayList<>();
        int held = 0;
        int stopping = 0;
        for (PodSummary pod : pods) {
            boolean matches = set.selector().matches(pod.labels());
            boolean owned = pod.controllerUid().equals(set.uid());
            held += owned && pod.holdsPlace() ? 1 : 0;
            if (owned && matches && !pod.active()) {
                stopping += pod.terminating() && !pod.finished() ? 1 : 0;
                if (pod.phase().equals("Failed") && !pod.terminating()) {
                    failed.add(pod);
                }
            }
            if (!pod.active() || !(owned || pod.controllerUid().isEmpty())) {
                continue;
            }
            if (owned && matches) {
                replicas.add(pod);
            } else if (owned && !set.terminating()) {
                release.add(pod);
            } else if (matches && !set.terminating()) {
                adopt.add(pod);
                replicas.add(pod);
            }
        }
        if (set.terminating()) {
            return new ReplicaSetPlan(adopt, release, 0, List.of(), replicas, stopping, null);
        }
        discountLost(set, replicas);
        int missing = set.replicas() - replicas.size();
        int wanted = Math.clamp(missing - held, 0, BURST_REPLICAS);
        Duration pause = wanted == 0 ? Duration.ZERO : FailedReplicas.pause(failed, set.replicas(), now);
        int create = wanted == 0 || pause.isPositive()
                ? 0
                : Math.min(wanted, PendingPodLimit.room(set.object(), replicas.stream()));
        // Adoption may be refused, so delete nothing before its result is known.
        int surplus = adopt.isEmpty() ? Math.clamp(-missing, 0, BURST_REPLICAS) : 0;
        List<PodSummary> delete =
                surplus == 0 ? List.of() : PodDeletionOrder.first(surplus, replicas, podsOnNode.get(), now);
        return new ReplicaSetPlan(
                adopt, release, create, delete, replicas, stopping, pause.isPositive() ? pause : null);
    }

    /**
     * Leaves the pods of lost nodes out of the count, so that their replacements start before they are deleted. At most
     * twice the desired replicas are left out: a set that is scaled down must delete them, and replacements that are
     * lost too must not multiply.
     */
    private static void discountLost(ReplicaSetFacts set, List<PodSummary> replicas) {
        if (PodView.of(set.template()).spec().nodeName().isEmpty()) {
            replicas.removeAll(replicas.stream()
                    .filter(PodSummary::nodeLost)
                    .limit(2L * set.replicas())
                    .collect(Collectors.toSet()));
        }
    }

    /** Whether there are no actions on pods. */
    public boolean quiet() {
        return adopt.isEmpty() && release.isEmpty() && create == 0 && delete.isEmpty();
    }
}
