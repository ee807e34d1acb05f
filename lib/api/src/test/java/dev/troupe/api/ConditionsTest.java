package dev.troupe.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ConditionsTest {
    private static final Instant FIRST = Instant.parse("2026-01-01T00:00:00.5Z");
    private static final Instant LATER = FIRST.plusSeconds(10);

    @Test
    void theTransitionTimeChangesOnlyWithTheStatus() {
        ObjectNode status = Json.object();
        assertThat(Conditions.set(status, "Ready", true, FIRST)).isEqualTo(condition("True", "2026-01-01T00:00:00Z"));
        assertThat(Conditions.set(status, "Ready", true, LATER)).isEqualTo(condition("True", "2026-01-01T00:00:00Z"));
        assertThat(Conditions.set(status, "Ready", false, LATER)).isEqualTo(condition("False", "2026-01-01T00:00:10Z"));
        assertThat(status.path("conditions")).hasSize(1);
    }

    @Test
    void aCopyAndItsOriginalChangeApart() {
        ObjectNode object = Json.object();
        Conditions.set(Json.child(object, "status"), "Ready", true, FIRST);
        ArrayNode copy = Conditions.copy(object.path("status").path("conditions"));
        Conditions.set(copy, "Ready", "Unknown", LATER);
        Conditions.set(copy, "Other", "True", LATER);
        Conditions.remove(copy, "Ready");
        assertThat(copy).hasSize(1);
        assertThat(Conditions.isTrue(object, "Ready")).isTrue();
        assertThat(Conditions.copy(Json.object().path("conditions"))).isEmpty();
    }

    private static ObjectNode condition(String status, String since) {
        return Json.object().put("type", "Ready").put("status", status).put("lastTransitionTime", since);
    }
}
