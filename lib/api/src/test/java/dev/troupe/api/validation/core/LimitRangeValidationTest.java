package dev.troupe.api.validation.core;

import static dev.troupe.api.validation.Manifests.create;
import static dev.troupe.api.validation.Manifests.object;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Kinds;
import dev.troupe.api.defaults.Defaults;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class LimitRangeValidationTest {

    private static List<String> errors(String items) {
        return create(range(items));
    }

    private static ObjectNode range(String items) {
        return object("{apiVersion: v1, kind: LimitRange, metadata: {name: a, namespace: b}, spec: {limits: [" + items
                + "]}}");
    }

    @Test
    void containersGetDefaultsFromTheBounds() {
        ObjectNode range = range("{type: Container, max: {cpu: '2'}, min: {memory: 1Mi}}");
        Defaults.apply(Objects.requireNonNull(Kinds.builtIn().find("limitranges")), range);
        assertThat(range.at("/spec/limits/0/default").toString()).isEqualTo("{\"cpu\":\"2\"}");
        assertThat(range.at("/spec/limits/0/defaultRequest").toString())
                .isEqualTo("{\"cpu\":\"2\",\"memory\":\"1Mi\"}");
    }

    @Test
    void typesAreKnownAndUnique() {
        assertThat(errors("{type: Node}"))
                .containsExactly("spec.limits[0].type: Invalid value: \"Node\": must be a standard limit type or fully"
                        + " qualified");
        assertThat(errors("{type: Pod}, {type: Pod}")).containsExactly("spec.limits[1].type: Duplicate value: \"Pod\"");
        assertThat(errors("{type: Pod, default: {cpu: '1'}}"))
                .containsExactly("spec.limits[0].default: Forbidden: may not be specified when `type` is 'Pod'");
        assertThat(errors("{type: PersistentVolumeClaim}"))
                .containsExactly("spec.limits[0].limits: Required value: either minimum or maximum storage value is"
                        + " required, but neither was provided");
    }

    @Test
    void boundsDoNotContradictEachOther() {
        assertThat(errors("{type: Pod, min: {cpu: '2'}, max: {cpu: '1'}}"))
                .containsExactly(
                        "spec.limits[0].min[cpu]: Invalid value: \"2\": min value 2 is greater than max value" + " 1");
        assertThat(errors("{type: Container, default: {cpu: '3'}, defaultRequest: {cpu: '1'}, max: {cpu: '2'}}"))
                .containsExactly("spec.limits[0].default[cpu]: Invalid value: \"2\": default value 3 is greater than"
                        + " max value 2");
        assertThat(errors("{type: Container, default: {cpu: '1'}, defaultRequest: {cpu: '2'}}"))
                .containsExactly("spec.limits[0].defaultRequest[cpu]: Invalid value: \"2\": default request value 2 is"
                        + " greater than default limit value 1");
        assertThat(errors("{type: Pod, maxLimitRequestRatio: {cpu: 500m}}"))
                .containsExactly("spec.limits[0].maxLimitRequestRatio[cpu]: Invalid value: \"500m\": ratio 500m is less"
                        + " than 1");
        assertThat(errors("{type: Pod, min: {cpu: '1'}, max: {cpu: '2'}, maxLimitRequestRatio: {cpu: '3'}}"))
                .containsExactly("spec.limits[0].maxLimitRequestRatio[cpu]: Invalid value: \"3\": ratio 3 is greater"
                        + " than max/min = 2.000000");
        assertThat(errors("{type: Container, default: {example.com/gpu: '2'}, defaultRequest: {example.com/gpu: '1'}}"))
                .containsExactly("spec.limits[0].defaultRequest[example.com/gpu]: Invalid value: \"1\": default value 2"
                        + " must equal to defaultRequest value 1 in example.com/gpu");
    }
}
