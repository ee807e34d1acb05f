package dev.troupe.api.validation.apps;

import static dev.troupe.api.validation.Manifests.create;
import static dev.troupe.api.validation.Manifests.object;
import static dev.troupe.api.validation.Manifests.status;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;

final class DisruptionBudgetValidationTest {

    private static ObjectNode budget(String spec, String status) {
        return object("{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: a, namespace: b}, spec: {"
                + spec + "}, status: {" + status + "}}");
    }

    @Test
    void hasOneBoundThatIsANumberOrAPercentage() {
        assertThat(create(budget("minAvailable: 1, selector: {}", ""))).isEmpty();
        assertThat(create(budget("maxUnavailable: 25%", ""))).isEmpty();
        assertThat(create(budget("minAvailable: -1", "")))
                .containsExactly("spec.minAvailable: Invalid value: -1: must be greater than or equal to 0");
        assertThat(create(budget("maxUnavailable: 101%", "")))
                .containsExactly("spec.maxUnavailable: Invalid value: \"101%\": must not be greater than 100%");
        assertThat(create(budget("minAvailable: 10.5%", "")))
                .singleElement()
                .asString()
                .startsWith("spec.minAvailable: Invalid value: \"10.5%\": a valid percent string must be");
        assertThat(create(budget("minAvailable: 1, maxUnavailable: 50%, selector: {matchLabels: {a: b}}", "")))
                .containsExactly(
                        "spec: Invalid value: {\"MinAvailable\":1,\"Selector\":{\"matchLabels\":{\"a\":\"b\"}},"
                                + "\"MaxUnavailable\":\"50%\",\"UnhealthyPodEvictionPolicy\":null}: minAvailable and"
                                + " maxUnavailable cannot be both set");
    }

    @Test
    void knowsTwoPolicies() {
        assertThat(create(budget("unhealthyPodEvictionPolicy: AlwaysAllow", "")))
                .isEmpty();
        assertThat(create(budget("unhealthyPodEvictionPolicy: Never", "")))
                .containsExactly("spec.unhealthyPodEvictionPolicy: Unsupported value: \"Never\": supported values:"
                        + " \"AlwaysAllow\", \"IfHealthyBudget\"");
    }

    @Test
    void checksTheStatus() {
        ObjectNode old = budget("", "");
        assertThat(status(old, budget("", "disruptionsAllowed: -1")))
                .containsExactly("status.disruptionsAllowed: Invalid value: -1: must be greater than or equal to 0");
        assertThat(status(old, budget("", "conditions: [{type: A, status: 'Yes'}]")))
                .containsExactly(
                        "status.conditions[0].status: Unsupported value: \"Yes\": supported values: \"False\", \"True\","
                                + " \"Unknown\"",
                        "status.conditions[0].lastTransitionTime: Required value",
                        "status.conditions[0].reason: Required value");
    }
}
