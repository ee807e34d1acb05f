package dev.troupe.workload.autoscaling.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.troupe.protocol.metrics.MetricAdapters.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The arithmetic of the metrics that adapters serve. All targets are 10. */
class AdapterMetricTest {
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    private static final String OBJECT =
            "{type: Object, object: {metric: {name: m}," + " describedObject: {kind: Service, name: web}, target: %s}}";
    private static final String EXTERNAL = "{type: External, external: {metric: {name: m}, target: %s}}";
    private static final String VALUE = "{type: Value, value: '10'}";
    private static final String AVERAGE = "{type: AverageValue, averageValue: '10'}";
    private static final Map<String, String> METRICS = Map.of(
            "pods", "{type: Pods, pods: {metric: {name: m}, target: " + AVERAGE + "}}",
            "object value", OBJECT.formatted(VALUE),
            "object average", OBJECT.formatted(AVERAGE),
            "external value", EXTERNAL.formatted(VALUE),
            "external average", EXTERNAL.formatted(AVERAGE));

    /** @param states a letter for each pod: ready, unready, pending or terminating */
    private static ScaledWorkload workload(int replicas, String states, Map<JsonNode, MetricReading> readings) {
        ScaledPod model = Load.of(1, 0, 0, NOW).pods().getFirst();
        List<ScaledPod> pods = new ArrayList<>();
        for (char state : states.toCharArray()) {
            pods.add(new ScaledPod(
                    "pod-" + pods.size(),
                    model.uid(),
                    state == 'p' ? "Pending" : "Running",
                    state == 't',
                    model.startTime(),
                    state == 'r' ? "True" : "False",
                    model.readySince(),
                    model.spec()));
        }
        return new ScaledWorkload(
                "default", replicas, pods.size(), LastScaler.SOMEBODY_ELSE, null, pods, Map.of(), readings);
    }

    /** @param amounts those of pod-0, pod-1 and so on */
    private static MetricReading answer(String amounts) {
        List<Value> values = new ArrayList<>();
        for (String amount : amounts.isEmpty() ? new String[0] : amounts.split(" ", -1)) {
            values.add(new Value(
                    "pod-" + values.size(), amount.equals("max") ? Long.MAX_VALUE : Long.parseLong(amount) * 1000));
        }
        return new MetricReading.Answered(values);
    }

    private static MetricResult evaluate(String metric, int replicas, String states, String amounts) {
        AutoscalerSpec spec = Load.spec("{maxReplicas: 99, metrics: [" + METRICS.get(metric) + "]}");
        ScaledWorkload workload =
                workload(replicas, states, Map.of(spec.metrics().getFirst(), answer(amounts)));
        return MetricResults.of(spec, workload, NOW).all().getFirst();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            pods,             3, rrr,  20 10 30, 6, 20
            pods,             3, rrr,  11 11 11, 3, 11
            pods,             3, rrr,  5 3 1,    1, 3
            pods,             3, rru,  20 20 20, 6, 20
            pods,             3, rrr,  2 2,      2, 2
            pods,             3, rrr,  12 12,    3, 12
            pods,             3, rrp,  30 30 90, 6, 30
            pods,             2, rrt,  10 10 90, 2, 10
            pods,             2, rr,   10 10 0,  2, 10
            pods,             2, rr,   max max,  2147483647, 4611686018427387903m
            object value,     3, rrr,  20,       6, 20
            object value,     3, rru,  20,       4, 20
            object value,     3, rru,  11,       3, 11
            object average,   3, rrr,  50,       5, 16667m
            object average,   3, rrr,  32,       3, 10667m
            external value,   2, rr,   10 5,     3, 15
            external value,   3, rrr,  0,        0, 0
            external value,   3, rrrr, 8,        3, 8
            external value,   2, rr,   max max,  2147483647, 9223372036854775807m
            external average, 2, rr,   30 31,    7, 30500m
            external average, 3, rrr,  28,       3, 9334m
            external average, 1, '',   30,       3, 30
            external average, 1, '',   0,        0, 0
            """)
    void proposesReplicas(String metric, int replicas, String pods, String amounts, int wanted, String current) {
        assertThat(evaluate(metric, replicas, pods, amounts))
                .isInstanceOfSatisfying(MetricResult.Proposed.class, result -> {
                    assertThat(result.replicas()).isEqualTo(wanted);
                    assertThat(result.status()
                                    .findPath(metric.endsWith("value") ? "value" : "averageValue")
                                    .asText())
                            .isEqualTo(current);
                });
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            pods,             rr, '',  FailedGetPodsMetric,     no metrics returned from custom metrics API
            pods,             pp, 1 1, FailedGetPodsMetric,     (pods might be unready)
            object value,     rr, 1 1, FailedGetObjectMetric,   returned 2 results when we asked for exactly one
            external average, rr, '',  FailedGetExternalMetric, default/m/nil: no metrics returned from external metrics API
            external value,   '', 1,   FailedGetExternalMetric, no pods returned by selector while calculating replica count
            """)
    void proposesNothingWithoutValues(String metric, String pods, String amounts, String reason, String end) {
        assertThat(evaluate(metric, 2, pods, amounts)).isInstanceOfSatisfying(MetricResult.Failed.class, result -> {
            assertThat(result.reason()).isEqualTo(reason);
            assertThat(result.message()).endsWith(end);
        });
    }

    @Test
    void whileOneMetricFailsTheOthersOnlyScaleUp() {
        AutoscalerSpec spec = Load.spec("{maxReplicas: 9, behavior: {scaleDown: {stabilizationWindowSeconds: 0}},"
                + " metrics: [" + METRICS.get("pods") + ", " + METRICS.get("external average") + "]}");
        Map<JsonNode, MetricReading> readings = new HashMap<>();
        readings.put(spec.metrics().getFirst(), new MetricReading.Failed("away"));
        readings.put(spec.metrics().getLast(), answer("50"));
        assertThat(decide(spec, readings).change())
                .isEqualTo(new AutoscalerPlan.Change(3, 5, "external metric m(nil) above target"));

        readings.put(spec.metrics().getLast(), answer("1"));
        AutoscalerPlan low = decide(spec, readings);
        assertThat(low.change()).isNull();
        assertThat(low.events().getLast().message())
                .isEqualTo("invalid metrics (1 invalid out of 2), first error is: failed to get pods metric value:"
                        + " unable to get metric m: unable to fetch metrics from custom metrics API: away");

        readings.put(spec.metrics().getFirst(), answer("1 1 1"));
        assertThat(decide(spec, readings).change())
                .isEqualTo(new AutoscalerPlan.Change(3, 1, "All metrics below target"));
    }

    private static AutoscalerPlan decide(AutoscalerSpec spec, Map<JsonNode, MetricReading> readings) {
        return AutoscalerPlan.decide(
                spec, MissingNode.getInstance(), workload(3, "rrr", readings), ScalingHistory.EMPTY, NOW);
    }
}
