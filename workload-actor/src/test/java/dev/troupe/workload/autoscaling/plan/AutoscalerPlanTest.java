package dev.troupe.workload.autoscaling.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.testkit.ManualClock;
import dev.troupe.workload.autoscaling.plan.AutoscalerPlan.Change;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** One round of an autoscaler: what it decides, and how it explains that. */
class AutoscalerPlanTest {
    private static final Instant NOW = ManualClock.START;
    private static final String CPU = "{type: Resource, resource: {name: cpu, target: {averageUtilization: 50}}}";

    private static AutoscalerPlan decide(String spec, ScaledWorkload workload) {
        return AutoscalerPlan.decide(Load.spec(spec), MissingNode.getInstance(), workload, ScalingHistory.EMPTY, NOW);
    }

    private static String condition(AutoscalerPlan plan, String type) {
        JsonNode found = Conditions.in(plan.status().path("conditions"), type);
        return Json.text(found, "status") + ' ' + Json.text(found, "reason");
    }

    @Test
    void scalesWithTheUsageAndSaysWhy() {
        AutoscalerPlan plan = decide("{maxReplicas: 10, metrics: [" + CPU + "]}", Load.of(2, 100, 100, NOW));
        assertThat(plan.change())
                .isEqualTo(new Change(2, 4, "cpu resource utilization (percentage of request) above target"));
        assertThat(condition(plan, "ScalingActive")).isEqualTo("True ValidMetricFound");
        assertThat(condition(plan, "ScalingLimited")).isEqualTo("False DesiredWithinRange");
        assertThat(plan.status().path("currentMetrics")).isEqualTo(Json.read("""
                        [{"type":"Resource","resource":{"name":"cpu",
                          "current":{"averageUtilization":100,"averageValue":"100m"}}}]"""));
        AutoscalerPlan done = plan.done(new Change(2, 4, "a above target"), NOW);
        assertThat(done.events())
                .containsExactly(
                        new AutoscalerPlan.Event("Normal", "SuccessfulRescale", "New size: 4; reason: a above target"));
        assertThat(condition(done, "AbleToScale")).isEqualTo("True SucceededRescale");
        assertThat(done.status().path("desiredReplicas").asInt()).isEqualTo(4);
        assertThat(done.status().path("lastScaleTime").asText()).isEqualTo(NOW.toString());
        AutoscalerPlan refused = plan.refused(new Change(2, 4, "a above target"), "quota", NOW);
        assertThat(refused.events().getFirst().message())
                .isEqualTo("New size: 4; reason: a above target; error: quota");
        assertThat(condition(refused, "AbleToScale")).isEqualTo("False FailedUpdateScale");
    }

    @Test
    void staysBetweenItsBounds() {
        assertThat(decide("{maxReplicas: 3, metrics: [" + CPU + "]}", Load.of(2, 100, 100, NOW)))
                .satisfies(plan -> {
                    assertThat(plan.change()).extracting(Change::to).isEqualTo(3);
                    assertThat(condition(plan, "ScalingLimited")).isEqualTo("True TooManyReplicas");
                });
        assertThat(decide("{maxReplicas: 3, metrics: [" + CPU + "]}", Load.of(5, 0, 100, NOW))
                        .change())
                .isEqualTo(new Change(5, 3, "Current number of replicas above Spec.MaxReplicas"));
        assertThat(decide("{minReplicas: 2, maxReplicas: 3, metrics: [" + CPU + "]}", Load.of(1, 0, 100, NOW))
                        .change())
                .isEqualTo(new Change(1, 2, "Current number of replicas below Spec.MinReplicas"));
        assertThat(decide("{maxReplicas: 100, metrics: [" + CPU + "]}", Load.of(3, 1000, 100, NOW)))
                .satisfies(plan -> {
                    assertThat(plan.change()).extracting(Change::to).isEqualTo(6);
                    assertThat(condition(plan, "ScalingLimited")).isEqualTo("True ScaleUpLimit");
                });
    }

    @Test
    void doesNotWakeAWorkloadThatWasScaledToZero() {
        AutoscalerPlan plan = decide("{maxReplicas: 3, metrics: [" + CPU + "]}", Load.of(0, 0, 100, NOW));
        assertThat(plan.change()).isNull();
        assertThat(condition(plan, "ScalingActive")).isEqualTo("False ScalingDisabled");
    }

    /** The highest proposal counts; one that scales down needs all metrics. */
    @Test
    void usesTheMetricsThatHaveValues() {
        String pods = "{type: Pods, pods: {metric: {name: packets}, target: {averageValue: 1k}}}";
        AutoscalerPlan up = decide("{maxReplicas: 9, metrics: [" + pods + "," + CPU + "]}", Load.of(2, 100, 100, NOW));
        assertThat(up.change()).extracting(Change::to).isEqualTo(4);
        assertThat(up.events()).extracting(AutoscalerPlan.Event::reason).containsExactly("FailedGetPodsMetric");
        AutoscalerPlan down = decide("{maxReplicas: 9, metrics: [" + pods + "," + CPU + "]}", Load.of(4, 10, 100, NOW));
        assertThat(down.change()).isNull();
        assertThat(condition(down, "ScalingActive")).isEqualTo("False FailedGetPodsMetric");
        assertThat(down.events().getLast().message())
                .isEqualTo(
                        "invalid metrics (1 invalid out of 2), first error is: failed to get pods metric value:"
                                + " unable to get metric packets: unable to fetch metrics from custom metrics API: the metric was not requested");
    }

    @Test
    void saysWhyThereIsNoValue() {
        String object =
                "{type: Object, object: {metric: {name: requests}, describedObject: {kind: Ingress, name: main},"
                        + " target: {value: 1}}}";
        String external = "{type: External, external: {metric: {name: queue}, target: {value: 1}}}";
        assertThat(reasons(object)).containsExactly("FailedGetObjectMetric", "FailedComputeMetricsReplicas");
        assertThat(reasons(external)).containsExactly("FailedGetExternalMetric", "FailedComputeMetricsReplicas");
        assertThat(decide("{maxReplicas: 2, metrics: [" + CPU + "]}", Load.of(2, 10, 0, NOW))
                        .events()
                        .getFirst()
                        .message())
                .isEqualTo("failed to get cpu utilization: missing request for cpu in container main of Pod pod-0");
        ScaledWorkload unknown = new ScaledWorkload(
                "default",
                2,
                2,
                LastScaler.SOMEBODY_ELSE,
                null,
                Load.of(2, 1, 1, NOW).pods(),
                Map.of(),
                Map.of());
        assertThat(decide("{maxReplicas: 2, metrics: [" + CPU + "]}", unknown)
                        .events()
                        .getFirst()
                        .message())
                .isEqualTo("failed to get cpu utilization: unable to get metrics for resource cpu: no metrics returned"
                        + " from resource metrics API");
    }

    private static List<String> reasons(String metric) {
        return decide("{maxReplicas: 2, metrics: [" + metric + "]}", Load.of(1, 10, 100, NOW)).events().stream()
                .map(AutoscalerPlan.Event::reason)
                .toList();
    }

    @Test
    void measuresOneContainerOrMemory() {
        String container = "{type: ContainerResource, containerResource: {name: cpu, container: main,"
                + " target: {averageUtilization: 50}}}";
        assertThat(decide("{maxReplicas: 9, metrics: [" + container + "]}", Load.of(2, 100, 100, NOW))
                        .change())
                .extracting(Change::to)
                .isEqualTo(4);
        String memory = "{type: Resource, resource: {name: memory, target: {averageValue: 8Mi}}}";
        AutoscalerPlan plan = decide("{maxReplicas: 9, metrics: [" + memory + "]}", Load.of(1, 0, 0, NOW));
        assertThat(plan.change()).extracting(Change::to).isEqualTo(2);
        assertThat(plan.status()
                        .at("/currentMetrics/0/resource/current/averageValue")
                        .asText())
                .isEqualTo("16Mi");
    }
}
