package dev.troupe.multijvm;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** Finds internal failures in a node's log. */
public final class LoggedFaults {
    private static final int LINES_OF_A_FAULT = 15;

    /** The parts of log messages that mean a failure of an actor or a request handler. */
    private static final List<String> FAULTS = List.of(
            " ERROR ",
            "failed, restarting",
            "the node agent failed",
            "saw failure",
            "Unhandled",
            "NullPointerException",
            "ClassCastException",
            "StackOverflowError",
            "OutOfMemoryError");

    private LoggedFaults() {}

    /** The first lines of each failure after this position in bytes. */
    public static List<String> in(Path file, long from) throws IOException {
        byte[] log = Files.readAllBytes(file);
        List<String> lines = new String(log, (int) from, log.length - (int) from, StandardCharsets.UTF_8)
                .lines()
                .toList();
        return IntStream.range(0, lines.size())
                .filter(i -> FAULTS.stream().anyMatch(lines.get(i)::contains))
                .mapToObj(i -> String.join("\n", lines.subList(i, Math.min(lines.size(), i + LINES_OF_A_FAULT))))
                .toList();
    }
}
