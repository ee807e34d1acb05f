package dev.troupe.cli.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.client.chaos.ClientReport;
import dev.troupe.client.chaos.FaultResult;
import dev.troupe.client.chaos.RunPhase;
import dev.troupe.client.chaos.RunReport;
import dev.troupe.client.chaos.ScenarioFile;
import dev.troupe.client.chaos.ScheduledFault;
import dev.troupe.client.chaos.load.Violation;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChaosRunStatusTest {
    private static final Instant END = Instant.parse("2026-01-01T00:01:00.5Z");
    private static final ScheduledFault FAULT = ScenarioFile.parse(
                    "faults: [{action: kill-node, node: node-2, for: 5s}]".getBytes(StandardCharsets.UTF_8))
            .faults()
            .getFirst();
    private static final FaultResult GOOD =
            new FaultResult(FAULT, Duration.ofSeconds(1), "", Duration.ofMillis(2500), "");

    private static RunReport report(boolean isStopped, List<Violation> lost, String problem) {
        return new RunReport(
                isStopped,
                List.of(GOOD),
                List.of(new ClientReport("API, reads", 40, 3, Duration.ofMillis(1200))),
                20,
                lost,
                Optional.of(problem).filter(text -> !text.isEmpty()));
    }

    @Test
    void containsWhatTheCommandPrints() {
        assertThat(ChaosRunStatus.over(report(false, List.of(), ""), END)).isEqualTo(Json.read("""
            {"phase":"Succeeded","message":"","endTime":"2026-01-01T00:01:00Z","writes":20,"lostWrites":0,"faultsDone":1,
             "faults":[{"fault":"kill-node node-2 for 5s","began":"1s","hit":"","recovery":"2.5s","problem":""}],
             "clients":[{"client":"API, reads","requests":40,"failures":3,"longestOutage":"1.2s"}]}"""));
    }

    @Test
    void whatDoesNotWorkAgainIsAFailureEvenAfterAStop() {
        assertThat(RunPhase.of(report(true, List.of(), ""))).isEqualTo(RunPhase.STOPPED);
        JsonNode status = ChaosRunStatus.over(report(true, List.of(), "node-2 is away"), END);
        assertThat(status.path("phase").asText()).isEqualTo("Failed");
        assertThat(status.path("message").asText()).isEqualTo("does not work again: node-2 is away");
    }

    /** An object has a maximum size. */
    @Test
    void namesSomeLostWritesAndCountsAll() {
        List<Violation> lost = Collections.nCopies(5000, new Violation("writes survive", "write-1 is missing"));
        JsonNode status = ChaosRunStatus.over(report(false, lost, ""), END);
        assertThat(status.path("lostWrites").asInt()).isEqualTo(5000);
        assertThat(status.path("message").asText().lines()).hasSize(10);
    }
}
