package dev.troupe.api.validation.pod;

import static dev.troupe.api.validation.Manifests.podWith;
import static dev.troupe.api.validation.Manifests.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.Manifests;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartRuleRulesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            restartPolicy: Later | restartPolicy: Unsupported value: "Later": supported values: "Always", "Never", "OnFailure"
            restartPolicyRules: [{action: Restart, exitCodes: {operator: In}}] | restartPolicy: Required value: must specify restartPolicy when restart rules are used
            restartPolicy: Never, restartPolicyRules: [{action: Restart}] | restartPolicyRules[0].exitCodes: Required value: must be specified
            restartPolicy: Never, restartPolicyRules: [{action: Stop, exitCodes: {operator: In}}] | restartPolicyRules[0].action: Unsupported value: "Stop": supported values: "Restart", "RestartAllContainers"
            restartPolicy: Never, restartPolicyRules: [{action: Restart, exitCodes: {operator: Is}}] | restartPolicyRules[0].exitCodes.operator: Unsupported value: "Is": supported values: "In", "NotIn"
            """)
    void saysWhatIsWrong(String fields, String message) {
        assertThat(podWith("/spec/initContainers", "[{name: a, image: b, " + fields + "}]"))
                .containsExactly("spec.initContainers[0]." + message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Restart              | In    | 42 | true
            Restart              | In    | 1  | false
            Restart              | NotIn | 1  | true
            RestartAllContainers | In    | 1  | true
            """)
    void anEndedContainerRunsAgainOnlyByARule(String action, String operator, int exitCode, boolean allowed) {
        ObjectNode old = with(Manifests.pod(), "/spec/containers/0/restartPolicy", "Never");
        with(
                old,
                "/spec/containers/0/restartPolicyRules",
                "[{action: %s, exitCodes: {operator: %s, values: [42]}}]".formatted(action, operator));
        with(old, "/status", "{containerStatuses: [{name: main, state: {terminated: {exitCode: " + exitCode + "}}}]}");
        ObjectNode next = with(old.deepCopy(), "/status/containerStatuses/0/state", "{running: {}}");
        assertThat(Manifests.status(old, next)).hasSize(allowed ? 0 : 1);
    }
}
