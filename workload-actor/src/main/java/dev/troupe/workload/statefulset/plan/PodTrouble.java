package dev.troupe.workload.statefulset.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.Timestamps;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Stream;

/** What is known about why a pod is not ready. */
public enum PodTrouble {
    /** It is ready, or has been, and may well be again. */
    NONE,
    /** It has not been ready yet, but shows no error. */
    NEVER_READY,
    /** It fits on no node, or a container cannot start or crashes again and again. */
    FAILING;

    private static final Set<String> STARTING = Set.of("", "ContainerCreating", "PodInitializing");

    static PodTrouble of(JsonNode pod) {
        JsonNode ready = Conditions.find(pod, "Ready");
        if (Json.text(ready, "status").equals("True")) {
            return NONE;
        }
        JsonNode status = pod.path("status");
        boolean fails = Stream.of("initContainerStatuses", "containerStatuses")
                .flatMap(list -> status.path(list).valueStream())
                .anyMatch(container ->
                        !STARTING.contains(container.at("/state/waiting/reason").asText()));
        if (fails || Json.text(Conditions.find(pod, "PodScheduled"), "reason").equals("Unschedulable")) {
            return FAILING;
        }
        // A node writes both times with the pod's first status.
        Instant start = Timestamps.parse(Json.text(status, "startTime"));
        Instant since = Timestamps.parse(Json.text(ready, "lastTransitionTime"));
        return since == null || (start != null && !since.isAfter(start)) ? NEVER_READY : NONE;
    }
}
