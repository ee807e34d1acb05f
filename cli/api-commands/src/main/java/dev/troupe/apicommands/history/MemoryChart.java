package dev.troupe.apicommands.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.quantity.Quantity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** The memory of a container before it was killed, as bars of text. */
final class MemoryChart {
    private static final int WIDTH = 40;
    private static final double MIB = 1 << 20;

    private MemoryChart() {}

    /** @param time formats the time of a reading */
    static List<String> lines(JsonNode memory, Function<Instant, String> time) {
        long limit = memory.path("limitBytes").asLong();
        List<JsonNode> points = memory.path("points").valueStream().toList();
        long full = points.stream().mapToLong(point -> point.path(1).asLong()).reduce(Math.max(1, limit), Math::max);
        List<String> lines = new ArrayList<>();
        lines.add("The memory of container " + Json.text(memory, "container") + " before it was killed ("
                + (limit == 0 ? "no limit" : "limit " + Quantity.ofBytes(limit)) + "):");
        for (JsonNode point : points) {
            long bytes = point.path(1).asLong();
            int filled = (int) Math.round((double) WIDTH * bytes / full);
            lines.add(String.format(
                    Locale.ROOT,
                    "  %s  %8.1fMi  %s",
                    time.apply(Instant.ofEpochSecond(point.path(0).asLong())),
                    bytes / MIB,
                    "#".repeat(filled) + ".".repeat(WIDTH - filled)));
        }
        if (!points.isEmpty()) {
            lines.add("  " + time.apply(Instant.parse(Json.text(memory, "killedAt"))) + "      killed");
        }
        if (memory.has("note")) {
            lines.add("  " + Json.text(memory, "note"));
        }
        return lines;
    }
}
