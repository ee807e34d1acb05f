package dev.troupe.workload.deployment.plan;

import dev.troupe.workload.replicaset.plan.ReplicaSetFacts;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The strategy Recreate: deletes all old pods before it creates the first new one. */
final class Recreate {
    private Recreate() {}

    static List<DeploymentAction> steps(
            DeploymentFacts deployment,
            @Nullable ReplicaSetFacts newest,
            List<ReplicaSetFacts> olds,
            BooleanSupplier oldPodsRun) {
        List<DeploymentAction> down = olds.stream()
                .filter(set -> set.replicas() > 0)
                .<DeploymentAction>map(set -> new DeploymentAction.Scale(set, 0))
                .toList();
        if (!down.isEmpty()) {
            return down;
        }
        boolean oldsCount = olds.stream().anyMatch(set -> set.observedReplicas() > 0);
        if (oldsCount || oldPodsRun.getAsBoolean()) {
            return List.of();
        }
        if (newest == null) {
            return List.of(new DeploymentAction.Create(deployment.replicas(), DeploymentRevisions.next(olds)));
        }
        return newest.replicas() == deployment.replicas()
                ? List.of()
                : List.of(new DeploymentAction.Scale(newest, deployment.replicas()));
    }
}
