package dev.troupe.workload.deployment.plan;

import dev.troupe.workload.replicaset.plan.ReplicaSetFacts;
import java.util.Comparator;
import java.util.List;

/** Limits the number of old ReplicaSets that a Deployment keeps for rollbacks. */
final class RevisionHistoryLimit {
    private RevisionHistoryLimit() {}

    /** Deletes the oldest revisions beyond the limit, unless they have or may have pods. */
    static List<DeploymentAction> cleanUp(DeploymentFacts deployment, List<ReplicaSetFacts> olds) {
        List<ReplicaSetFacts> alive = olds.stream()
                .filter(set -> !set.terminating())
                .sorted(Comparator.<ReplicaSetFacts>comparingLong(
                                set -> set.annotatedNumber(DeploymentRevisions.REVISION))
                        .thenComparing(DeploymentPlan.OLDEST_FIRST))
                .toList();
        long surplus = Math.max(0, (long) alive.size() - deployment.revisionHistoryLimit());
        return alive.stream()
                .limit(surplus)
                .filter(set -> set.replicas() == 0
                        && set.observedReplicas() == 0
                        && set.generation() <= set.observedGeneration())
                .<DeploymentAction>map(DeploymentAction.Remove::new)
                .toList();
    }
}
