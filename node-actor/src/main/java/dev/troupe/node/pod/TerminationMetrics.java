package dev.troupe.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import io.prometheus.metrics.core.metrics.Counter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Counts the ends of one pod's containers, with a kubelet's name. Confined to its worker. */
final class TerminationMetrics {
    private static final Counter ENDS = Counter.builder()
            .name("kubelet_terminated_containers_total")
            .help("Containers that have ended.")
            .labelNames("container_type", "exit_code", "reason")
            .withoutExemplars()
            .register();
    private static final Map<String, String> TYPES = Map.of(
            "containerStatuses", "container",
            "initContainerStatuses", "init_container",
            "ephemeralContainerStatuses", "ephemeral_container");

    private @Nullable Set<String> counted;

    /**
     * @param written the status in the API; what it shows at the first call was counted by an earlier agent
     * @param desired the present status
     */
    void count(JsonNode written, JsonNode desired) {
        Set<String> before = counted == null ? ends(written).keySet() : counted;
        Map<String, String[]> ends = ends(desired);
        ends.forEach((id, labels) -> {
            if (!before.contains(id)) {
                ENDS.labelValues(labels).inc();
            }
        });
        counted = ends.keySet();
    }

    /** The values of the labels by container id. */
    private static Map<String, String[]> ends(JsonNode status) {
        Map<String, String[]> ends = new HashMap<>();
        TYPES.forEach((list, type) -> {
            for (JsonNode container : status.path(list)) {
                for (String state : List.of("state", "lastState")) {
                    JsonNode end = container.path(state).path("terminated");
                    if (end.hasNonNull("containerID")) {
                        String[] labels = {type, end.path("exitCode").asText("0"), Json.text(end, "reason")};
                        ends.put(Json.text(end, "containerID"), labels);
                    }
                }
            }
        });
        return ends;
    }
}
