package dev.troupe.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class PortConditionTest {
    private static final Instant NOW = Instant.parse("2026-12-18T06:00:00.123Z");
    private static final String WAITS = "DNS waits for 10.96.0.10:53/tcp, which is used by dnsmasq (pid 812)";

    @Test
    void comesWithTheFirstPartThatWaits() {
        ObjectNode node = Json.object();
        assertThat(PortCondition.patch(node, "", NOW)).isEmpty();
        ObjectNode waiting = PortCondition.patch(node, WAITS, NOW).orElseThrow();
        assertThat(waiting.at("/status/conditions/0")).isEqualTo(Json.read("""
                {"type": "PortsTaken", "status": "True", "reason": "PortsTaken", "message": "%s",
                 "lastHeartbeatTime": "2026-12-18T06:00:00Z", "lastTransitionTime": "2026-12-18T06:00:00Z"}
                """.formatted(WAITS)));
        assertThat(PortCondition.patch(waiting, WAITS, NOW)).as("as it is").isEmpty();
        assertThat(PortCondition.patch(waiting, "another", NOW)
                        .orElseThrow()
                        .at("/status/conditions/0/lastTransitionTime"))
                .as("no transition")
                .isEqualTo(Json.object().path("missing"));
    }

    @Test
    void isFalseOnceAllHaveTheirPorts() {
        ObjectNode waiting = PortCondition.patch(Json.object(), WAITS, NOW).orElseThrow();
        ObjectNode clear = PortCondition.patch(waiting, "", NOW).orElseThrow();
        assertThat(clear.at("/status/conditions/0/status").asText()).isEqualTo("False");
        assertThat(PortCondition.patch(clear, "", NOW)).isEmpty();
    }
}
