package dev.troupe.api.validation.pod;

import static dev.troupe.api.validation.Manifests.defaulted;
import static dev.troupe.api.validation.Manifests.pod;
import static dev.troupe.api.validation.Manifests.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.validation.Manifests;
import dev.troupe.api.validation.Validation;
import java.util.List;
import org.junit.jupiter.api.Test;

class PodResizeRulesTest {
    private static final String RESOURCES = "/spec/containers/0/resources";

    private static List<String> resize(ObjectNode old, ObjectNode next) {
        return Validation.update(Manifests.kind(old), "resize", defaulted(old), defaulted(next)).stream()
                .map(FieldError::message)
                .toList();
    }

    private static List<String> change(String pointer, String yaml) {
        return resize(pod(), with(pod(), pointer, yaml));
    }

    @Test
    void letsProcessorAndMemoryChange() {
        assertThat(change(RESOURCES, "{requests: {cpu: 100m, memory: 64Mi}, limits: {cpu: 2, memory: 1Gi}}"))
                .isEmpty();
        assertThat(resize(with(pod(), RESOURCES, "{requests: {cpu: 1}}"), with(pod(), RESOURCES, """
            {requests: {cpu: 2, memory: 1Gi}, limits: {cpu: 3}}\
            """)))
                .as("requests and limits may be added")
                .isEmpty();
    }

    @Test
    void refusesToTakeRequestsOrLimitsAway() {
        assertThat(change(RESOURCES, "{requests: {cpu: 500m, memory: 128Mi}, limits: {cpu: 500m}}"))
                .containsExactly("spec.containers[0].resources.limits: Forbidden: resource limits cannot be removed");
        assertThat(change(RESOURCES, "{}"))
                .containsExactly(
                        "spec.containers[0].resources.requests: Forbidden: resource requests cannot be removed",
                        "spec.containers[0].resources.limits: Forbidden: resource limits cannot be removed");
    }

    @Test
    void refusesEverythingElse() {
        String only = "spec: Forbidden: only cpu and memory resources are mutable";
        assertThat(change(RESOURCES + "/limits/ephemeral-storage", "1Gi")).containsExactly(only);
        assertThat(change("/spec/containers/0/image", "nginx:1.28")).containsExactly(only);
        assertThat(change("/spec/containers/0/name", "other"))
                .containsExactly(
                        "spec.containers[0].name: Forbidden: containers may not be renamed or reordered on resize");
        assertThat(change("/spec/containers/-", "{name: two, image: a}"))
                .containsExactly("spec.containers: Forbidden: containers may not be added or removed on resize");
    }

    @Test
    void resourcesOfTheWholePodMayChangeToo() {
        ObjectNode whole = with(pod(), "/spec/resources", "{requests: {cpu: 2, memory: 2Gi}, limits: {cpu: 4}}");
        assertThat(resize(pod(), whole)).isEmpty();
        assertThat(resize(
                        whole,
                        with(
                                whole.deepCopy(),
                                "/spec/resources",
                                "{requests: {cpu: 3, memory: 1Gi}, limits: {cpu: 3}}")))
                .isEmpty();
        assertThat(resize(whole, pod()))
                .containsExactly("spec.resources: Forbidden: pod-level resources cannot be removed");
        assertThat(resize(whole, with(whole.deepCopy(), "/spec/resources", "{requests: {cpu: 2, memory: 2Gi}}")))
                .containsExactly("spec.resources.limits: Forbidden: pod-level resource limits cannot be removed");
        assertThat(resize(whole, with(whole.deepCopy(), "/spec/resources/requests/hugepages-2Mi", "2Mi")))
                .contains("spec: Forbidden: only cpu and memory resources are mutable at pod-level");
    }

    @Test
    void checksTheAmounts() {
        assertThat(change(RESOURCES + "/requests", "{cpu: 1}")).anyMatch(error -> error.contains("must be less than"));
    }

    @Test
    void isTheOnlyWay() {
        assertThat(Manifests.update(pod(), with(pod(), RESOURCES + "/limits/cpu", "1")))
                .hasSize(1);
    }
}
