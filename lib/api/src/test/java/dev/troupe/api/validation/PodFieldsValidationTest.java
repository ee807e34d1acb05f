package dev.troupe.api.validation;

import static dev.troupe.api.validation.Manifests.podWith;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodFieldsValidationTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /spec/hostnameOverride | a_b | spec.hostnameOverride: Invalid value
            /spec/resources        | {limits: {cpu: 100m}} | spec.resources.containers[0][cpu].limits: Invalid value: "500m": must be less than or equal to pod limits of 100m
            /spec/resources        | {requests: {cpu: 100m}} | spec.resources.requests[cpu]: Invalid value: "100m": must be greater than or equal to aggregate container requests of 500m
            /spec/resources        | {limits: {example.com/a: 1}} | spec.resources.limits[example.com/a]: Unsupported value: "example.com/a": supported values: "cpu", "hugepages-", "memory"
            """)
    void sayWhatIsWrong(String pointer, String value, String message) {
        assertThat(podWith(pointer, value)).anyMatch(text -> text.startsWith(message));
    }

    @Test
    void podsForLinuxHaveNoOptionsForWindows() {
        assertThat(podWith("/spec", """
                        {os: {name: linux}, securityContext: {windowsOptions: {}},
                        containers: [{name: a, image: b, securityContext: {windowsOptions: {}}}]}"""))
                .containsExactly(
                        "spec.securityContext.windowsOptions: Forbidden: windows options cannot be set for a linux pod",
                        "spec.containers[0].securityContext.windowsOptions: Forbidden: windows options cannot be set for a"
                                + " linux pod");
    }
}
