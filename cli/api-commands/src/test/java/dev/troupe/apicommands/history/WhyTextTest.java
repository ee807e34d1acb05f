package dev.troupe.apicommands.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import dev.troupe.protocol.history.HistoryJson;
import dev.troupe.protocol.history.WhyResponse;
import java.time.ZonedDateTime;
import org.junit.jupiter.api.Test;

final class WhyTextTest {
    @Test
    void givesTheEndOfAFaultAndTheTimeOfALateReport() {
        String response = """
                {"answers": [{"headline": "Restarted", "steps": [
                  {"text": "it exited", "at": "2026-12-01T10:00:05Z", "reportedAt": "2026-12-01T10:00:31Z"},
                  {"text": "it started", "time": "2026-12-01T10:00:07Z"},
                  {"text": "chaos cut", "at": "2026-12-01T10:00:00Z",
                   "chaos": {"start": "2026-12-01T10:00:00Z", "end": "2026-12-01T10:00:30Z"}},
                  {"text": "chaos paused", "time": "2026-12-01T10:01:00Z",
                   "chaos": {"start": "2026-12-01T10:01:00Z", "seen": "2026-12-01T10:01:30Z"}}]}]}""";

        assertThat(WhyText.of(
                        HistoryJson.read(Json.read(response), WhyResponse.class),
                        ZonedDateTime.parse("2026-12-01T11:00:00Z")))
                .containsExactly(
                        "Restarted:",
                        "  10:00:05  it exited (reported at 10:00:31)",
                        "  10:00:00  because chaos cut (until 10:00:30)",
                        "  10:00:07  it started",
                        "  10:01:00  chaos paused (until at least 10:01:30)");
    }

    @Test
    void printsTheCommandForTheObjectToAskAboutNext() {
        String response = """
                {"answers": [{"headline": "Deployment web lacks ready pods",
                  "steps": [{"text": "Pod web-a is not ready", "resource": "pods", "namespace": "shop", "name": "web-a"}]}]}""";

        assertThat(WhyText.of(
                        HistoryJson.read(Json.read(response), WhyResponse.class),
                        ZonedDateTime.parse("2026-12-01T11:00:00Z")))
                .containsExactly(
                        "Deployment web lacks ready pods:",
                        "  Pod web-a is not ready: see troupe why pods/web-a -n shop");
    }

    @Test
    void putsTheGuardsVerdictAndTheDifferencesBeforeTheChains() {
        String response = """
                {"answers": [{"headline": "Deployment web lacks ready pods", "steps": []}],
                 "differences": [{"text": "A key.", "time": "2026-12-01T10:12:01.5Z", "undo": "troupe undo x"}, {"text": "A node."}],
                 "guard": {"reason": "Undone", "message": "Pods crashed.", "time": "2026-12-01T10:15:00Z"}}""";

        assertThat(WhyText.of(
                        HistoryJson.read(Json.read(response), WhyResponse.class),
                        ZonedDateTime.parse("2026-12-01T11:00:00Z")))
                .containsExactly(
                        "A guarded rollout has failed (Undone):",
                        "  10:15:00  Pods crashed.",
                        "",
                        "What differs from healthy pods:",
                        "  10:12:01  A key.",
                        "            To undo that change: troupe undo x",
                        "  A node.",
                        "",
                        "Deployment web lacks ready pods:");
    }
}
