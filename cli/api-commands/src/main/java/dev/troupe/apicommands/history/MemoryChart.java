package dev.troupe.apicommands.history;

import dev.troupe.api.quantity.Quantity;
import dev.troupe.protocol.history.WhyMemory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;

/** The memory of a container before it was killed, as bars of text. */
final class MemoryChart {
    private static final int WIDTH = 40;
    private static final double MIB = 1 << 20;

    private MemoryChart() {}

    /** @param time formats the time of a reading */
    static List<String> lines(WhyMemory memory, Function<Instant, String> time) {
        long limit = memory.limitBytes();
        List<List<Long>> points = Objects.requireNonNullElse(memory.points(), List.of());
        long full = points.stream().mapToLong(point -> point.get(1)).reduce(Math.max(1, limit), Math::max);
        List<String> lines = new ArrayList<>();
        lines.add("The memory of container " + memory.container() + " before it was killed ("
                + (limit == 0 ? "no limit" : "limit " + Quantity.ofBytes(limit)) + "):");
        for (List<Long> point : points) {
            long bytes = point.get(1);
            int filled = (int) Math.round((double) WIDTH * bytes / full);
            lines.add(String.format(
                    Locale.ROOT,
                    "  %s  %8.1fMi  %s",
                    time.apply(Instant.ofEpochSecond(point.get(0))),
                    bytes / MIB,
                    "#".repeat(filled) + ".".repeat(WIDTH - filled)));
        }
        if (!points.isEmpty()) {
            lines.add("  " + time.apply(Instant.parse(memory.killedAt())) + "      killed");
        }
        if (!memory.note().isEmpty()) {
            lines.add("  " + memory.note());
        }
        return lines;
    }
}
