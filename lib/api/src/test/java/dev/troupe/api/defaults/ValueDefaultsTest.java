package dev.troupe.api.defaults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.format.ObjectFormat;
import dev.troupe.api.format.ObjectFormats;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueDefaultsTest {
    private static final String POD = """
        {"spec":{"terminationGracePeriodSeconds":-1,
                 "containers":[{"resources":{"limits":{"cpu":"%s","memory":"1Gi"}}}],
                 "volumes":[{"rbd":{"user":"me"}},{"azureDisk":{}},{"configMap":{}}]}}""";

    private static ObjectNode written(String resource, JsonNode before, String json) {
        ObjectFormat format = ObjectFormats.of(Kinds.builtIn().get(resource));
        ObjectNode next = (ObjectNode) Json.read(json);
        format.complete(next);
        format.completeChanges(before, next);
        return next;
    }

    private static String deployment(String cpu) {
        return "{\"spec\":{\"template\":" + POD.formatted(cpu) + "}}";
    }

    @ParameterizedTest
    @CsvSource({"100u, 1m", "1500u, 2m", "1n, 1m", "100e-6, 1e-3", "250m, 250m"})
    void amountsAreRoundedUpToThousandths(String sent, String stored) {
        JsonNode resources =
                written("pods", MissingNode.getInstance(), POD.formatted(sent)).at("/spec/containers/0/resources");
        assertThat(resources.at("/limits/cpu").asText()).isEqualTo(stored);
        assertThat(resources.at("/requests/cpu").asText()).isEqualTo(stored);
    }

    @Test
    void volumesGetTheDefaultsOfTheirSchemas() {
        assertThat(written("pods", MissingNode.getInstance(), POD.formatted("1"))
                        .at("/spec/volumes"))
                .isEqualTo(Json.read("""
                    [{"rbd":{"user":"me","pool":"rbd","keyring":"/etc/ceph/keyring"}},
                     {"azureDisk":{"cachingMode":"ReadWrite","fsType":"ext4","readOnly":false,"kind":"Shared"}},
                     {"configMap":{"defaultMode":420}}]"""));
    }

    @Test
    void aTemplateOfAnEarlierReleaseStaysUntilItsValuesChange() {
        ObjectNode stored = (ObjectNode) Json.read(deployment("100u"));
        ObjectFormats.of(Kinds.builtIn().get("deployments.apps")).complete(stored);

        assertThat(written("deployments.apps", stored, deployment("100u"))).isEqualTo(stored);
        assertThat(written("deployments.apps", stored, deployment("200u"))
                        .at("/spec/template/spec/containers/0/resources/limits/cpu")
                        .asText())
                .isEqualTo("1m");
    }

    @Test
    void aNegativeGracePeriodIsOneSecondInPodsButNotInTemplates() {
        JsonNode none = MissingNode.getInstance();
        assertThat(written("pods", none, POD.formatted("1"))
                        .at("/spec/terminationGracePeriodSeconds")
                        .asInt())
                .isOne();
        assertThat(written("deployments.apps", none, deployment("1"))
                        .at("/spec/template/spec/terminationGracePeriodSeconds")
                        .asInt())
                .isEqualTo(-1);
    }

    @ParameterizedTest
    @CsvSource({
        "a, Always",
        "Host.example:5000/a_b, Always",
        "Upper, IfNotPresent",
        "Upper:latest, IfNotPresent",
        "a b, IfNotPresent",
        "a//b, IfNotPresent",
        "a:latest@sha256:0, IfNotPresent"
    })
    void anInvalidImageIsNotTheLatest(String image, String policy) {
        assertThat(ContainerDefaults.pullPolicy(image)).isEqualTo(policy);
    }
}
