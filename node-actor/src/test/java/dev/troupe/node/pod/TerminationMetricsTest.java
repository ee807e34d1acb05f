package dev.troupe.node.pod;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.testkit.Metrics;
import org.junit.jupiter.api.Test;

class TerminationMetricsTest {
    private static JsonNode status(String state, String id) {
        return Json.read("""
                {"containerStatuses": [{"%s": {"terminated": {"containerID": "%s", "exitCode": 139, "reason": "Counted"}}}]}
                """.formatted(state, id));
    }

    private static double count() {
        return Metrics.value(
                "kubelet_terminated_containers",
                "container_type",
                "container",
                "exit_code",
                "139",
                "reason",
                "Counted");
    }

    @Test
    void countsEachEndOnce() {
        TerminationMetrics metrics = new TerminationMetrics();
        JsonNode written = status("state", "before-the-restart");
        metrics.count(written, written);
        assertThat(count()).isZero();
        metrics.count(written, status("state", "next"));
        metrics.count(written, status("lastState", "next"));
        assertThat(count()).isEqualTo(1);
    }
}
