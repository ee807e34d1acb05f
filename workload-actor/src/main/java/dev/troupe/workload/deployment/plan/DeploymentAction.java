package dev.troupe.workload.deployment.plan;

import dev.troupe.workload.replicaset.plan.ReplicaSetFacts;
import java.util.Map;

/** An action of a Deployment on a ReplicaSet or on itself. */
public sealed interface DeploymentAction {

    /** Adopts a ReplicaSet without a controller that matches the selector. */
    record Adopt(ReplicaSetFacts set) implements DeploymentAction {}

    /** Releases a ReplicaSet whose labels do not match any more. */
    record Release(ReplicaSetFacts set) implements DeploymentAction {}

    /** Creates the ReplicaSet of the current template. */
    record Create(int replicas, long revision) implements DeploymentAction {}

    /** Corrects annotations and minReadySeconds of the newest ReplicaSet. */
    record Amend(ReplicaSetFacts set, Map<String, String> annotations, int minReadySeconds)
            implements DeploymentAction {}

    /** Sets the number of pods of a ReplicaSet, or only its annotations if the number is the same. */
    record Scale(ReplicaSetFacts set, int replicas) implements DeploymentAction {}

    /** Deletes an old ReplicaSet that has no pods. */
    record Remove(ReplicaSetFacts set) implements DeploymentAction {}

    /** Writes the newest ReplicaSet's revision to the Deployment. */
    record Note(String revision) implements DeploymentAction {}
}
