package dev.troupe.apicommands.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class NodeConditionsTest {
    @Test
    void tellsWhatTheApiSaysOfEachNode() {
        NodeConditions conditions = NodeConditions.read(Json.read("""
                {"items": [
                  {"metadata": {"name": "node-1"}, "status": {"conditions": [
                    {"type": "MemoryPressure", "status": "False"}, {"type": "Ready", "status": "True"}]}},
                  {"metadata": {"name": "node-2"}, "status": {"conditions": [
                    {"type": "Ready", "status": "Unknown", "reason": "NodeStatusUnknown"}]}},
                  {"metadata": {"name": "node-3"}, "status": {"conditions": [
                    {"type": "PortsTaken", "status": "True", "message": "DNS waits"}]}}]}
                """));
        assertThat(conditions.of("node-1")).isEqualTo("ready");
        assertThat(conditions.of("node-2")).isEqualTo("not ready (NodeStatusUnknown)");
        assertThat(conditions.of("node-3")).isEqualTo("not ready");
        assertThat(conditions.waiting()).isEqualTo(Map.of("node-3", "DNS waits"));
        assertThat(conditions.of("node-4")).isEqualTo("process runs; the API does not know it");
    }

    @Test
    void saysOnlyThatTheProcessRunsWhereNobodyCanBeAsked() {
        assertThat(new NodeConditions(Map.of(), Map.of(), Map.of(), List.of(), null, false).of("node-1"))
                .isEqualTo("process runs; the API does not answer");
    }

    @Test
    void namesTheReadyNodesThatAreTooOld() {
        String node = """
                {"metadata": {"name": "%s"}, "status": {"nodeInfo": {"kubeletVersion": "v1.36.0-troupe"},
                 "declaredFeatures": ["TroupeClusterVersion%d"], "conditions": [{"type": "Ready", "status": "%s"}]}}""";
        String items = String.join(
                ",",
                node.formatted("old", 6, "True"),
                node.formatted("away", 6, "Unknown"),
                node.formatted("last", 7, "True"));

        assertThat(NodeConditions.read(Json.read("{\"items\": [" + items + "]}"))
                        .retired())
                .containsExactly("old");
    }
}
