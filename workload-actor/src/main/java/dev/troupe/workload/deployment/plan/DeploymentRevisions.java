package dev.troupe.workload.deployment.plan;

import dev.troupe.workload.replicaset.plan.ReplicaSetFacts;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The annotations that link a Deployment and its ReplicaSets, and the numbers of its revisions. */
public final class DeploymentRevisions {
    public static final String REVISION = "deployment.kubernetes.io/revision";
    public static final String REVISION_HISTORY = "deployment.kubernetes.io/revision-history";
    public static final String DESIRED_REPLICAS = "deployment.kubernetes.io/desired-replicas";
    public static final String MAX_REPLICAS = "deployment.kubernetes.io/max-replicas";

    private static final Set<String> NOT_COPIED = Set.of(
            "kubectl.kubernetes.io/last-applied-configuration",
            REVISION,
            REVISION_HISTORY,
            DESIRED_REPLICAS,
            MAX_REPLICAS,
            "deprecated.deployment.rollback.to");

    /** The maximum length of the list of former revisions, in characters; the oldest are dropped. */
    private static final int MAX_HISTORY_LENGTH = 2000;

    private DeploymentRevisions() {}

    /** The revision of the newest ReplicaSet: one more than the highest other one. */
    public static long next(Collection<ReplicaSetFacts> olds) {
        return 1
                + olds.stream()
                        .mapToLong(set -> set.annotatedNumber(REVISION))
                        .max()
                        .orElse(0);
    }

    /**
     * The annotations that the newest ReplicaSet lacks: those of the Deployment (including the change cause), the
     * revision, and its former revisions if a rollback makes it the newest again.
     */
    public static Map<String, String> missing(DeploymentFacts deployment, ReplicaSetFacts newest, long revision) {
        Map<String, String> missing = new LinkedHashMap<>();
        copied(deployment).forEach((name, value) -> {
            if (!value.equals(newest.annotations().get(name))) {
                missing.put(name, value);
            }
        });
        long current = newest.annotatedNumber(REVISION);
        // After old ReplicaSets were deleted, the newest may have a higher number than necessary.
        if (current < revision) {
            missing.put(REVISION, Long.toString(revision));
            if (current > 0) {
                missing.put(REVISION_HISTORY, history(newest.annotations().get(REVISION_HISTORY), current));
            }
        }
        return missing;
    }

    /** The annotations of a ReplicaSet that is about to be created. */
    public static Map<String, String> initial(DeploymentFacts deployment, long revision) {
        Map<String, String> annotations = new LinkedHashMap<>(copied(deployment));
        annotations.put(REVISION, Long.toString(revision));
        annotations.putAll(scale(deployment));
        return annotations;
    }

    /** The annotations that record the Deployment's size on a scaled ReplicaSet. */
    public static Map<String, String> scale(DeploymentFacts deployment) {
        return Map.of(
                DESIRED_REPLICAS, Integer.toString(deployment.replicas()),
                MAX_REPLICAS, Integer.toString(deployment.replicas() + deployment.maxSurge()));
    }

    private static Map<String, String> copied(DeploymentFacts deployment) {
        Map<String, String> copied = new LinkedHashMap<>(deployment.annotations());
        copied.keySet().removeAll(NOT_COPIED);
        return copied;
    }

    private static String history(@Nullable String before, long revision) {
        String history = before == null || before.isEmpty() ? "" + revision : before + "," + revision;
        while (history.length() > MAX_HISTORY_LENGTH) {
            history = history.substring(history.indexOf(',') + 1);
        }
        return history;
    }
}
