package dev.troupe.apicommands.ca;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.api.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeReportTest {
    @Test
    void aNodeOfTheFirstReleasePreventsARotation() {
        List<NodeReport> nodes = NodeReport.of(Json.read("""
                {"items":[{"metadata":{"name":"old","annotations":{"troupe.dev/version":"0.1.0"}}},
                          {"metadata":{"name":"new"},"status":{"declaredFeatures":["RestartAllContainersOnContainerExits"]}}]}"""));

        assertThatThrownBy(() -> NodeReport.requireSupport(nodes))
                .hasMessage("the version of Troupe on old cannot replace its CA; upgrade all nodes first");
    }
}
