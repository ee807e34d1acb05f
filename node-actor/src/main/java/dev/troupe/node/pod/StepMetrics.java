package dev.troupe.node.pod;

import dev.troupe.node.plan.PodAction;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.snapshots.Unit;

/** How long the steps of pods' workers take, with a kubelet's name and operations. */
final class StepMetrics {
    private static final Histogram DURATIONS = Histogram.builder()
            .name("kubelet_pod_worker_duration_seconds")
            .help("Time of a step for a pod, such as the start of a container.")
            .labelNames("operation_type")
            .classicOnly()
            .withoutExemplars()
            .register();

    private StepMetrics() {}

    static void ran(PodAction step, long nanos) {
        String operation = switch (step) {
            case PodAction.CreateSandbox _,
                    PodAction.MountVolumes _,
                    PodAction.EnsureImage _,
                    PodAction.StartContainer _ -> "create";
            case PodAction.UpdateVolumes _, PodAction.Resize _ -> "update";
            case PodAction.CheckStorage _, PodAction.RemoveContainer _ -> "sync";
            case PodAction.KillContainer _,
                    PodAction.StopSandbox _,
                    PodAction.RemoveSandbox _,
                    PodAction.UnmountVolumes _,
                    PodAction.CleanUp _,
                    PodAction.DeleteObject _ -> "kill";
        };
        DURATIONS.labelValues(operation).observe(Unit.nanosToSeconds(nanos));
    }
}
