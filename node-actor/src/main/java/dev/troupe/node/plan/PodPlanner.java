package dev.troupe.node.plan;

import dev.troupe.node.plan.node.ShutdownPlan;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The core of the agent: compares a pod's desired and observed state, and returns the next steps. It is called again
 * after every change, so it plans one step ahead only.
 */
public final class PodPlanner {
    private PodPlanner() {}

    /**
     * @param pod as the API has it; null if the API has no such pod (any more)
     * @param orphanGraceSeconds the containers' grace period if the API has no such pod
     */
    public static Plan plan(
            @Nullable Pod pod,
            ObservedPodState observed,
            PodWorkerState workerState,
            long orphanGraceSeconds,
            Instant now) {
        DesiredPodState goal = DesiredPodState.of(pod, observed, workerState, orphanGraceSeconds, now);
        PodShutdown shutdown = workerState.shutdown();
        if (shutdown != null) {
            return ShutdownPlan.plan(pod, observed, workerState, goal, shutdown, now);
        }
        return switch (goal) {
            case DesiredPodState.Run run when pod != null -> new RunPlan(pod, observed, workerState, now).plan();
            case DesiredPodState.Run run -> throw new IllegalStateException("a pod without object cannot run: " + run);
            case DesiredPodState.End end -> EndPlan.plan(pod, observed, workerState, end, now);
        };
    }
}
