package dev.troupe.protocol.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.view.NodeView;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class NodeConditionTest {
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    private static final NodeView NODE = NodeView.of(Json.read("""
            {"status":{"conditions":[{"type":"Linked","status":"True","reason":"Up","message":"works"}]}}"""));

    private static JsonNode patch(NodeCondition condition) {
        return condition.patch(NODE, NOW).orElseThrow().at("/status/conditions");
    }

    @Test
    void writesNothingThatTheNodeSaysAlready() {
        assertThat(new NodeCondition("Linked", true, "Up", "works").patch(NODE, NOW))
                .isEmpty();
    }

    @Test
    void setsTheTransitionTimeOnlyWithTheStatus() {
        assertThat(patch(new NodeCondition("Linked", true, "Slow", "works"))).isEqualTo(Json.read("""
                [{"type":"Linked","status":"True","reason":"Slow","message":"works",
                  "lastHeartbeatTime":"2026-01-02T03:04:05Z"}]"""));
        assertThat(patch(new NodeCondition("Linked", false, "Up", "works"))
                        .at("/0/lastTransitionTime")
                        .asText())
                .isEqualTo("2026-01-02T03:04:05Z");
    }
}
