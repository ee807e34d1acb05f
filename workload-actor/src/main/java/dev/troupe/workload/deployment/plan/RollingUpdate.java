package dev.troupe.workload.deployment.plan;

import dev.troupe.workload.replicaset.plan.ReplicaSetFacts;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The strategy RollingUpdate: repeatedly scales up the new ReplicaSet within maxSurge, and scales down the old ones
 * within maxUnavailable.
 */
final class RollingUpdate {
    private RollingUpdate() {}

    static List<DeploymentAction> steps(
            DeploymentFacts deployment, @Nullable ReplicaSetFacts newest, List<ReplicaSetFacts> olds) {
        if (newest == null) {
            int replicas = grown(deployment, 0, existing(olds));
            return List.of(new DeploymentAction.Create(replicas, DeploymentRevisions.next(olds)));
        }
        int all = DeploymentPlan.replicas(olds) + newest.replicas();
        int wanted = newest.replicas() > deployment.replicas()
                ? deployment.replicas()
                : grown(deployment, newest.replicas(), existing(olds) + existing(List.of(newest)));
        if (wanted != newest.replicas()) {
            return List.of(new DeploymentAction.Scale(newest, wanted));
        }
        return shrink(deployment, newest, olds, all);
    }

    /** As many pods as replicas + maxSurge allows, but not more than the desired number. */
    private static int grown(DeploymentFacts deployment, int current, int all) {
        int room = Math.max(0, deployment.replicas() + deployment.maxSurge() - all);
        return current + Math.min(room, Math.max(0, deployment.replicas() - current));
    }

    /**
     * Pods that exist or may exist: a ReplicaSet that is scaled down still has its pods until its status shows fewer.
     * Kubernetes counts only the desired numbers, and so may exceed maxSurge for a moment.
     */
    private static int existing(List<ReplicaSetFacts> sets) {
        return sets.stream()
                .mapToInt(set -> Math.max(set.replicas(), set.observedReplicas()))
                .sum();
    }

    /**
     * Scales down unhealthy pods of old ReplicaSets first, because this does not reduce availability, and healthy ones
     * only while enough pods remain available. New pods that are not available yet are assumed to never become
     * available.
     */
    private static List<DeploymentAction> shrink(
            DeploymentFacts deployment, ReplicaSetFacts newest, List<ReplicaSetFacts> olds, int all) {
        int leastAvailable = deployment.replicas() - deployment.maxUnavailable();
        int newUnavailable = newest.replicas() - newest.availableReplicas();
        int mayGo = all - leastAvailable - newUnavailable;
        if (mayGo <= 0) {
            return List.of();
        }
        List<ReplicaSetFacts> sets = olds.stream()
                .filter(set -> set.replicas() > 0)
                .sorted(DeploymentPlan.OLDEST_FIRST)
                .toList();
        int[] sizes = new int[sets.size()];
        for (int i = 0; i < sizes.length; i++) {
            ReplicaSetFacts set = sets.get(i);
            int unhealthy = Math.max(0, set.replicas() - set.availableReplicas());
            int gone = Math.min(mayGo, unhealthy);
            mayGo -= gone;
            sizes[i] = set.replicas() - gone;
        }
        int healthyMayGo = remaining(olds) + newest.availableReplicas() - leastAvailable;
        List<DeploymentAction> steps = new ArrayList<>();
        for (int i = 0; i < sizes.length; i++) {
            int gone = Math.clamp(healthyMayGo, 0, sizes[i]);
            healthyMayGo -= gone;
            sizes[i] -= gone;
            if (sizes[i] != sets.get(i).replicas()) {
                steps.add(new DeploymentAction.Scale(sets.get(i), sizes[i]));
            }
        }
        return steps;
    }

    /** Available pods without those that are to be deleted but are still counted. */
    private static int remaining(List<ReplicaSetFacts> olds) {
        return olds.stream()
                .mapToInt(set -> Math.min(set.replicas(), set.availableReplicas()))
                .sum();
    }
}
