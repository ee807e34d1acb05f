package dev.troupe.workload.strategy;

import java.util.List;

/** Strategy of Deployments. */
public final class DeploymentStrategy extends WorkloadStrategy {
    /** ReplicaSets get a copy of the annotations, so clients can wait until a change of these is observed. */
    @Override
    public List<String> countedMetadata() {
        return List.of("annotations");
    }
}
