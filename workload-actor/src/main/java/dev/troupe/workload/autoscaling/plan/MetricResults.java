package dev.troupe.workload.autoscaling.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The results of all metrics of an autoscaler, in the order of its spec. */
record MetricResults(List<MetricResult> all) {

    static MetricResults of(AutoscalerSpec spec, ScaledWorkload workload, Instant now) {
        return new MetricResults(spec.metrics().stream()
                .map(metric -> evaluate(metric, spec.tolerance(), workload, now))
                .toList());
    }

    private static MetricResult evaluate(JsonNode metric, Tolerance tolerance, ScaledWorkload workload, Instant now) {
        String type = Json.text(metric, "type");
        return switch (type) {
            case "Resource" -> ResourceMetric.of(metric, "resource").evaluate(workload, tolerance, now);
            case "ContainerResource" ->
                ResourceMetric.of(metric, "containerResource").evaluate(workload, tolerance, now);
            case "Pods", "Object", "External" ->
                AdapterMetric.of(metric).evaluate(workload.reading(metric), workload, tolerance, now);
            default -> {
                String message = "unknown metric source type \"" + type + '"';
                yield new MetricResult.Failed("InvalidMetricSourceType", message, message);
            }
        };
    }

    List<MetricResult.Failed> failures() {
        return all.stream()
                .filter(MetricResult.Failed.class::isInstance)
                .map(MetricResult.Failed.class::cast)
                .toList();
    }

    /**
     * The proposal that counts: the highest. Null if there is none, or if it would scale down while other metrics have no
     * value, since these could require more.
     */
    MetricResult.@Nullable Proposed highest(int current) {
        MetricResult.Proposed highest = all.stream()
                .filter(MetricResult.Proposed.class::isInstance)
                .map(MetricResult.Proposed.class::cast)
                .max(Comparator.comparingInt(MetricResult.Proposed::replicas))
                .orElse(null);
        boolean uncertain =
                highest != null && highest.replicas() < current && !failures().isEmpty();
        return uncertain ? null : highest;
    }

    /** One for each metric: clients find the status of a metric by its position. */
    List<ObjectNode> statuses() {
        return all.stream()
                .map(result -> switch (result) {
                    case MetricResult.Proposed proposed -> proposed.status();
                    case MetricResult.Failed failed -> Json.object().put("type", "");
                })
                .toList();
    }

    /** The text about all failures. There must be one. */
    String summary() {
        List<MetricResult.Failed> failures = failures();
        return "invalid metrics (" + failures.size() + " invalid out of " + all.size() + "), first error is: "
                + failures.getFirst().summary();
    }
}
