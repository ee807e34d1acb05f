package dev.troupe.storage.binder;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeStrategyTest {
    @ParameterizedTest
    @CsvSource({"Pending, 2026-01-01T00:00:00Z", "Bound, 2026-01-02T00:00:00Z"})
    void theTimeIsThatOfTheLastChangeOfThePhase(String phase, String expected) {
        VolumeStrategy strategy = new VolumeStrategy();
        ObjectNode volume = Json.object();
        strategy.prepareCreate(volume, Instant.parse("2026-01-01T00:00:00Z"));
        Json.child(volume, "status").put("phase", "Pending");

        ObjectNode next = Json.object();
        next.putObject("status").put("phase", phase);
        strategy.recordTransitions(volume, next, Instant.parse("2026-01-02T00:00:00Z"));
        assertThat(next.at("/status/lastPhaseTransitionTime").asText()).isEqualTo(expected);
    }
}
