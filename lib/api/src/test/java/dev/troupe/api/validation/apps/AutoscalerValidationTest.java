package dev.troupe.api.validation.apps;

import static dev.troupe.api.validation.Manifests.create;
import static dev.troupe.api.validation.Manifests.object;
import static dev.troupe.api.validation.Manifests.status;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AutoscalerValidationTest {
    private static final String TARGET = "scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}";

    private static ObjectNode autoscaler(String spec) {
        return object("{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: a, namespace: b},"
                + " spec: {" + spec + "}}");
    }

    private static List<String> metric(String metric) {
        return create(autoscaler("maxReplicas: 2, " + TARGET + ", metrics: [" + metric + "]"));
    }

    private static List<String> behavior(String rules) {
        return create(autoscaler("maxReplicas: 2, " + TARGET + ", behavior: {scaleUp: " + rules + "}"));
    }

    @Test
    void needsATargetAndBounds() {
        assertThat(create(autoscaler("maxReplicas: 2, " + TARGET))).isEmpty();
        assertThat(create(autoscaler("")))
                .containsExactly(
                        "spec.maxReplicas: Required value: must be set and greater than 0",
                        "spec.maxReplicas: Invalid value: 0: must be greater than or equal to `minReplicas`",
                        "spec.scaleTargetRef.kind: Required value",
                        "spec.scaleTargetRef.name: Required value",
                        "spec.scaleTargetRef.apiVersion: Invalid value: \"\": apiVersion must specify API group");
        assertThat(create(autoscaler("minReplicas: -1, maxReplicas: -2, " + TARGET)))
                .containsExactly(
                        "spec.minReplicas: Invalid value: -1: must be greater than or equal to 0",
                        "spec.maxReplicas: Invalid value: -2: must be greater than or equal to 1",
                        "spec.maxReplicas: Invalid value: -2: must be greater than or equal to `minReplicas`");
        assertThat(create(autoscaler("minReplicas: 0, maxReplicas: 1, " + TARGET)))
                .containsExactly(
                        "spec.metrics: Forbidden: must specify at least one Object or External metric to support"
                                + " scaling to zero replicas");
        assertThat(create(autoscaler("maxReplicas: 1, scaleTargetRef: {kind: ReplicationController, name: a}")))
                .isEmpty();
        assertThat(create(autoscaler("maxReplicas: 1, scaleTargetRef: {apiVersion: a/b/c, kind: A, name: a/b}")))
                .containsExactly(
                        "spec.scaleTargetRef.name: Invalid value: \"a/b\": may not contain '/'",
                        "spec.scaleTargetRef.apiVersion: Invalid value: \"a/b/c\": unexpected GroupVersion string:"
                                + " a/b/c");
    }

    @Test
    void acceptsEachTypeOfMetric() {
        assertThat(metric(
                        "{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 5}}}"))
                .isEmpty();
        assertThat(metric("{type: ContainerResource, containerResource: {name: memory, container: a,"
                        + " target: {type: AverageValue, averageValue: 5Mi}}}"))
                .isEmpty();
        assertThat(metric("{type: Pods, pods: {metric: {name: a}, target: {type: AverageValue, averageValue: 1k}}}"))
                .isEmpty();
        assertThat(metric("{type: Object, object: {metric: {name: a}, describedObject: {kind: Service, name: a},"
                        + " target: {type: Value, value: 1}}}"))
                .isEmpty();
        assertThat(metric("{type: External, external: {metric: {name: a}, target: {type: Value, value: 1}}}"))
                .isEmpty();
    }

    @Test
    void refusesContradictoryMetrics() {
        assertThat(metric("{type: Resource}"))
                .containsExactly(
                        "spec.metrics[0].resource: Required value: must populate information for the given metric"
                                + " source");
        assertThat(metric("{type: Other, resource: {name: cpu, target: {type: Utilization, averageUtilization: 0}}}"))
                .containsExactly(
                        "spec.metrics[0].type: Unsupported value: \"Other\": supported values: \"ContainerResource\","
                                + " \"External\", \"Object\", \"Pods\", \"Resource\"",
                        "spec.metrics[0].resource.target.averageUtilization: Invalid value: 0: must be greater than 0");
        assertThat(metric("{type: Resource, resource: {name: cpu, target: {type: A, averageUtilization: 1,"
                        + " averageValue: 0}}}"))
                .containsExactly(
                        "spec.metrics[0].resource.target.type: Invalid value: \"A\": must be either Utilization,"
                                + " Value, or AverageValue",
                        "spec.metrics[0].resource.target.averageValue: Invalid value: \"0\": must be positive",
                        "spec.metrics[0].resource.target.averageValue: Forbidden: may not set both a target raw value"
                                + " and a target utilization");
        assertThat(metric("{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 1}},"
                        + " containerResource: {}}"))
                .containsExactly("spec.metrics[0].containerResource: Forbidden: must populate the given metric source"
                        + " only");
        assertThat(metric("{type: External, external: {metric: {name: a}, target: {type: Value}}}"))
                .containsExactly(
                        "spec.metrics[0].external.target.averageValue: Required value: must set either a target"
                                + " value for metric or a per-pod target");
    }

    @Test
    void checksTheRules() {
        assertThat(behavior("{selectPolicy: Min, policies: [{type: Pods, value: 1, periodSeconds: 1800}]}"))
                .isEmpty();
        assertThat(behavior("{stabilizationWindowSeconds: 3601, selectPolicy: All, policies: [], tolerance: -1}"))
                .containsExactly(
                        "spec.behavior.scaleUp.stabilizationWindowSeconds: Invalid value: 3601: must be less than or"
                                + " equal to 3600",
                        "spec.behavior.scaleUp.selectPolicy: Unsupported value: \"All\": supported values:"
                                + " \"Disabled\", \"Max\", \"Min\"",
                        "spec.behavior.scaleUp.policies: Required value: must specify at least one Policy",
                        "spec.behavior.scaleUp.tolerance: Invalid value: \"-1\": must be greater than or equal to 0");
        assertThat(behavior("{policies: [{type: A, value: 0, periodSeconds: 1801}]}"))
                .containsExactly(
                        "spec.behavior.scaleUp.policies[0].type: Unsupported value: \"A\": supported values:"
                                + " \"Percent\", \"Pods\"",
                        "spec.behavior.scaleUp.policies[0].value: Invalid value: 0: must be greater than zero",
                        "spec.behavior.scaleUp.policies[0].periodSeconds: Invalid value: 1801: must be less than or"
                                + " equal to 1800");
    }

    @Test
    void checksTheStatus() {
        ObjectNode old = autoscaler("");
        ObjectNode next = old.deepCopy();
        next.putObject("status").put("currentReplicas", -1);
        assertThat(status(old, next))
                .containsExactly("status.currentReplicas: Invalid value: -1: must be greater than or equal to 0");
    }
}
