package dev.troupe.benchmarks;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import org.junit.jupiter.api.Test;

class ClaimLoadTest {
    private static final JsonNode PODS = Json.read("""
            {"items":[{"metadata":{"name":"p"},"spec":{"nodeName":"n1"}},{"metadata":{"name":"q"},"spec":{"nodeName":"n1"}}]}""");

    /** The pod p has the device a of n1. */
    private static JsonNode claims(String poolOfQ, String deviceOfQ) {
        String claim = """
                {"status":{"reservedFor":[{"name":"%s"}],"allocation":{"devices":{"results":[{"driver":"d","pool":"%s","device":"%s"}]}}}}""";
        return Json.read("{\"items\":[" + claim.formatted("p", "n1", "a") + ','
                + claim.formatted("q", poolOfQ, deviceOfQ) + "]}");
    }

    @Test
    void findsWrongAllocations() {
        assertThatCode(() -> ClaimLoad.check(PODS, claims("n1", "b"))).doesNotThrowAnyException();
        assertThatThrownBy(() -> ClaimLoad.check(PODS, claims("n1", "a")))
                .hasMessage("the device d/n1/a is allocated twice");
        assertThatThrownBy(() -> ClaimLoad.check(PODS, claims("n2", "a")))
                .hasMessage("the pod q has no device of its node");
    }
}
