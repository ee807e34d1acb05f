package dev.troupe.benchmarks.measure;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a node's JVM has used since its start.
 *
 * @param cpuMillis processor time, also that of its compiler and its garbage collector
 * @param allocatedBytes by thread; the JVM reports three digits or more
 */
public record JvmUse(double cpuMillis, Map<Long, Long> allocatedBytes) {
    /** The first line of a thread: {@code "name" #7 [15613] … allocated=48K …}. */
    private static final Pattern THREAD =
            Pattern.compile("^\".*\" #\\d+ \\[(\\d+)] .* allocated=(\\d+)([BKMG]) ", Pattern.MULTILINE);

    private static final String UNITS = "BKMG";
    private static final int BITS_A_UNIT = 10;

    /** What it has used until now. */
    public static JvmUse of(NodeProcesses node) throws IOException {
        return new JvmUse(node.cpuMillis(Part.JVM), allocations(Jcmd.run(node.jvm(), "Thread.print", "-e")));
    }

    /**
     * Reads a thread dump.
     *
     * @throws IOException if it contains no thread with its allocations
     */
    static Map<Long, Long> allocations(String dump) throws IOException {
        Map<Long, Long> bytes = new HashMap<>();
        Matcher thread = THREAD.matcher(dump);
        while (thread.find()) {
            long amount = Long.parseLong(thread.group(2)) << BITS_A_UNIT * UNITS.indexOf(thread.group(3));
            bytes.put(Long.parseLong(thread.group(1)), amount);
        }
        if (bytes.isEmpty()) {
            throw new IOException("the JVM does not list its threads: " + dump);
        }
        return bytes;
    }

    /** The bytes that the threads which run now have allocated since an earlier measurement. */
    long allocatedSince(JvmUse earlier) {
        return allocatedBytes.entrySet().stream()
                .mapToLong(thread -> thread.getValue() - earlier.allocatedBytes.getOrDefault(thread.getKey(), 0L))
                .sum();
    }
}
