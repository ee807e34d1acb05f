package dev.troupe.apicommands.advice;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;

/**
 * One series of {@code /troupe/usage} about a container.
 *
 * @param points the values by the start of their step, in Unix seconds
 */
record UsageLine(String metric, String pod, Map<Long, Double> points) {
    /** The series of one container in an answer. */
    static List<UsageLine> of(JsonNode usage, String container) {
        List<UsageLine> lines = new ArrayList<>();
        for (JsonNode series : usage.path("series")) {
            if (Json.text(series.path("labels"), "container").equals(container)) {
                Map<Long, Double> points = new HashMap<>();
                series.path("points")
                        .forEach(point ->
                                points.put(point.path(0).asLong(), point.path(1).asDouble()));
                lines.add(new UsageLine(Json.text(series, "metric"), Json.text(series.path("labels"), "pod"), points));
            }
        }
        return lines;
    }

    UsageLine only(LongPredicate times) {
        Map<Long, Double> kept = new HashMap<>(points);
        kept.keySet().removeIf(time -> !times.test(time));
        return new UsageLine(metric, pod, kept);
    }
}
