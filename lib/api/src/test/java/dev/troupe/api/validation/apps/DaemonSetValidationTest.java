package dev.troupe.api.validation.apps;

import static dev.troupe.api.validation.Manifests.create;
import static dev.troupe.api.validation.Manifests.status;
import static dev.troupe.api.validation.Manifests.update;
import static dev.troupe.api.validation.Manifests.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.Manifests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DaemonSetValidationTest {

    private static ObjectNode set() {
        ObjectNode set = Manifests.deployment();
        return set.put("kind", "DaemonSet");
    }

    @Test
    void acceptsAPlainOneAndCompletesIt() {
        assertThat(create(set())).isEmpty();
        assertThat(Manifests.defaulted(set()).at("/spec/updateStrategy"))
                .isEqualTo(Manifests.object("{type: RollingUpdate, rollingUpdate: {maxUnavailable: 1, maxSurge: 0}}"));
        assertThat(Manifests.defaulted(set()).at("/spec/revisionHistoryLimit").asInt())
                .isEqualTo(10);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            /spec/selector | {} | spec.selector: Invalid value: {}: empty selector is invalid for daemonset
            /spec/selector/matchLabels/app | api | spec.template.metadata.labels: Invalid value: {"app":"web"}: `selector` does not match template `labels`
            /spec/template/spec/restartPolicy | Never | spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"
            /spec/template/spec/activeDeadlineSeconds | 5 | spec.template.spec.activeDeadlineSeconds: Forbidden: activeDeadlineSeconds in DaemonSet is not Supported
            /spec/minReadySeconds | -1 | spec.minReadySeconds: Invalid value: -1: must be greater than or equal to 0
            /spec/revisionHistoryLimit | -1 | spec.revisionHistoryLimit: Invalid value: -1: must be greater than or equal to 0
            /spec/updateStrategy | {type: Never} | spec.updateStrategy: Unsupported value: {"type":"Never"}: supported values: "RollingUpdate", "OnDelete"
            /spec/updateStrategy/rollingUpdate | {maxUnavailable: 0} | spec.updateStrategy.rollingUpdate.maxUnavailable: Required value: cannot be 0 when maxSurge is 0
            /spec/updateStrategy/rollingUpdate | {maxSurge: 1} | spec.updateStrategy.rollingUpdate.maxSurge: Invalid value: 1: may not be set when maxUnavailable is non-zero
            /spec/updateStrategy/rollingUpdate | {maxUnavailable: 101%} | spec.updateStrategy.rollingUpdate.maxUnavailable: Invalid value: "101%": must not be greater than 100%
            """)
    void refuses(String pointer, String value, String error) {
        assertThat(create(with(set(), pointer, value))).containsExactly(error);
    }

    @Test
    void keepsItsSelectorAndCountsCollisionsUpwards() {
        ObjectNode next =
                with(with(set(), "/spec/selector/matchLabels/app", "api"), "/spec/template/metadata/labels/app", "api");
        assertThat(update(set(), next))
                .containsExactly(
                        "spec.selector: Invalid value: {\"matchLabels\":{\"app\":\"api\"}}: field is immutable");
        assertThat(status(
                        with(set(), "/status", "{collisionCount: 2}"),
                        with(set(), "/status", "{collisionCount: 1, numberReady: -1}")))
                .containsExactly(
                        "status.numberReady: Invalid value: -1: must be greater than or equal to 0",
                        "status.collisionCount: Invalid value: 1: cannot be decremented");
    }
}
