package dev.troupe.workload.autoscaling.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.protocol.metrics.PodMetrics;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What an autoscaler sees of its target.
 *
 * @param namespace of the target and the autoscaler
 * @param replicas the desired number
 * @param presentReplicas the number in the target's status
 * @param lastScaler who has set {@code replicas}
 * @param problem why pods and usage are not known; null if they are
 * @param pods those that the target selects
 * @param usage of the pods that were measured, by name
 * @param readings what adapters have said, by item of {@code spec.metrics}
 */
public record ScaledWorkload(
        String namespace,
        int replicas,
        int presentReplicas,
        LastScaler lastScaler,
        @Nullable SelectorProblem problem,
        List<ScaledPod> pods,
        Map<String, PodMetrics> usage,
        Map<JsonNode, MetricReading> readings) {

    public ScaledWorkload {
        pods = List.copyOf(pods);
        usage = Map.copyOf(usage);
        readings = Map.copyOf(readings);
    }

    MetricReading reading(JsonNode metric) {
        return readings.getOrDefault(metric, new MetricReading.Failed("the metric was not requested"));
    }
}
