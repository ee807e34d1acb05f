package dev.troupe.workload.deployment.plan;

import dev.troupe.workload.plan.Templates;
import dev.troupe.workload.replicaset.plan.ReplicaSetFacts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The next actions of a Deployment.
 *
 * @param steps the actions; empty if it has to wait or is complete
 * @param newest the ReplicaSet of the current template, null if there is none
 * @param sets all of its ReplicaSets
 * @param rollout whether this is a rollout with a progress deadline, not only scaling or a pause
 */
public record DeploymentPlan(
        List<DeploymentAction> steps, @Nullable ReplicaSetFacts newest, List<ReplicaSetFacts> sets, boolean rollout) {

    static final Comparator<ReplicaSetFacts> OLDEST_FIRST =
            Comparator.comparing(ReplicaSetFacts::createdAt).thenComparing(ReplicaSetFacts::name);

    /**
     * @param candidates the ReplicaSets that it controls, and orphans that match its selector
     * @param oldPodsRun whether pods of old ReplicaSets still exist; called only for the strategy Recreate
     */
    public static DeploymentPlan decide(
            DeploymentFacts deployment, Collection<ReplicaSetFacts> candidates, BooleanSupplier oldPodsRun) {
        List<DeploymentAction> claims = new ArrayList<>();
        List<ReplicaSetFacts> sets = claim(deployment, candidates, claims);
        ReplicaSetFacts newest = newest(deployment, sets);
        if (!claims.isEmpty() || deployment.terminating()) {
            return new DeploymentPlan(claims, newest, sets, false);
        }
        List<ReplicaSetFacts> olds = new ArrayList<>(sets);
        olds.remove(newest);
        List<DeploymentAction> upkeep = upkeep(deployment, newest, olds);
        if (!upkeep.isEmpty()) {
            return new DeploymentPlan(upkeep, newest, sets, true);
        }
        if (deployment.paused() || resized(deployment, sets)) {
            List<DeploymentAction> steps = ProportionalScaling.scale(deployment, newest, olds);
            if (deployment.paused() || !steps.isEmpty()) {
                return new DeploymentPlan(steps, newest, sets, false);
            }
        }
        List<DeploymentAction> steps = deployment.recreate()
                ? Recreate.steps(deployment, newest, olds, oldPodsRun)
                : RollingUpdate.steps(deployment, newest, olds);
        return new DeploymentPlan(
                steps.isEmpty() && DeploymentStatus.complete(deployment, newest, sets)
                        ? RevisionHistoryLimit.cleanUp(deployment, olds)
                        : steps,
                newest,
                sets,
                true);
    }

    private static List<ReplicaSetFacts> claim(
            DeploymentFacts deployment, Collection<ReplicaSetFacts> candidates, List<DeploymentAction> claims) {
        List<ReplicaSetFacts> sets = new ArrayList<>();
        for (ReplicaSetFacts set : candidates) {
            boolean matches =
                    deployment.selector().matches(set.object().header().labels());
            if (set.controllerUid().equals(deployment.uid())) {
                if (matches || deployment.terminating()) {
                    sets.add(set);
                } else {
                    claims.add(new DeploymentAction.Release(set));
                }
            } else if (matches && set.controllerUid().isEmpty() && !set.terminating() && !deployment.terminating()) {
                claims.add(new DeploymentAction.Adopt(set));
            }
        }
        sets.sort(OLDEST_FIRST);
        return sets;
    }

    /** The oldest ReplicaSet with the current template; normally there is only one. */
    private static @Nullable ReplicaSetFacts newest(DeploymentFacts deployment, List<ReplicaSetFacts> sets) {
        String wanted = Templates.digest(deployment.template());
        for (ReplicaSetFacts set : sets) {
            if (set.stored().is(wanted)) {
                return set;
            }
        }
        return null;
    }

    /** Updates annotations, revision numbers and minReadySeconds. */
    private static List<DeploymentAction> upkeep(
            DeploymentFacts deployment, @Nullable ReplicaSetFacts newest, List<ReplicaSetFacts> olds) {
        if (newest == null || newest.terminating()) {
            return List.of();
        }
        Map<String, String> missing = DeploymentRevisions.missing(deployment, newest, DeploymentRevisions.next(olds));
        if (!missing.isEmpty() || newest.minReadySeconds() != deployment.minReadySeconds()) {
            return List.of(new DeploymentAction.Amend(newest, missing, deployment.minReadySeconds()));
        }
        String revision = newest.annotations().getOrDefault(DeploymentRevisions.REVISION, "");
        return revision.equals(deployment.annotations().get(DeploymentRevisions.REVISION))
                ? List.of()
                : List.of(new DeploymentAction.Note(revision));
    }

    /** Whether the Deployment's size has changed since its ReplicaSets were scaled. */
    private static boolean resized(DeploymentFacts deployment, List<ReplicaSetFacts> sets) {
        for (ReplicaSetFacts set : sets) {
            if (set.replicas() > 0
                    && set.annotations().containsKey(DeploymentRevisions.DESIRED_REPLICAS)
                    && set.annotatedNumber(DeploymentRevisions.DESIRED_REPLICAS) != deployment.replicas()) {
                return true;
            }
        }
        return false;
    }

    static int replicas(Collection<ReplicaSetFacts> sets) {
        return sets.stream().mapToInt(ReplicaSetFacts::replicas).sum();
    }

    static int available(Collection<ReplicaSetFacts> sets) {
        return sets.stream().mapToInt(ReplicaSetFacts::availableReplicas).sum();
    }
}
