package dev.troupe.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.journal.Cause;
import dev.troupe.protocol.journal.Reason;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Why the agent stopped containers of a pod that goes on, as after a failed probe. The status has no field for that, so
 * the row that first shows the container's end gets it as its cause. Safe for use by many threads.
 */
final class StoppedContainers {
    private static final List<String> LISTS = List.of("initContainerStatuses", "containerStatuses");

    private record Stop(String instanceId, String why) {}

    /** The last stop of each container. */
    private final Map<String, Stop> stops = new ConcurrentHashMap<>();

    void add(String container, String instanceId, String why) {
        stops.put(container, new Stop(instanceId, why));
    }

    /** The cause of a write that replaces one status by another; null if it reports no stop. */
    @Nullable
    Cause causeOf(JsonNode before, JsonNode after) {
        if (stops.isEmpty()) {
            return null;
        }
        String note = stops.entrySet().stream()
                .filter(stop -> hasEnded(after, stop.getValue()) && !hasEnded(before, stop.getValue()))
                .map(stop -> stop.getKey() + ": " + stop.getValue().why())
                .collect(Collectors.joining("\n"));
        return note.isEmpty() ? null : Reason.STOPPED.at(0).noting(note);
    }

    private static boolean hasEnded(JsonNode status, Stop stop) {
        return LISTS.stream()
                .flatMap(list -> status.path(list).valueStream())
                .flatMap(container -> Stream.of(container.path("state"), container.path("lastState")))
                .anyMatch(state ->
                        Json.text(state.path("terminated"), "containerID").endsWith("://" + stop.instanceId()));
    }
}
