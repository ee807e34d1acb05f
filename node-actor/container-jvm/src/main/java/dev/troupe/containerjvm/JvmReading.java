package dev.troupe.containerjvm;

import java.util.Set;

/**
 * What a JVM tells of itself at one time. A value is 0 if it is unknown.
 *
 * @param heapSurvivedBytes the used heap without the space for new objects; 0 before the first collection
 * @param heapOptionBytes that of {@code -Xmx}; 0 if the JVM has chosen its heap
 * @param gcMicros in pauses of the garbage collector, since the JVM's start
 */
public record JvmReading(
        long heapUsedBytes,
        long heapSurvivedBytes,
        long heapCommittedBytes,
        long heapMaxBytes,
        long heapOptionBytes,
        long metaspaceBytes,
        long threads,
        long gcMicros) {
    private static final int GENERATIONS = 2;
    private static final int SPACES = 3;
    private static final int COLLECTORS = 4;
    private static final double MICROS_PER_SECOND = 1e6;

    /** The serial and the parallel collector. With the others, each generation may grow to the whole heap. */
    private static final Set<String> DIVIDED_HEAPS = Set.of("Copy:MSC", "ParScav:MSC");

    /** Of a JVM that shares no counters. */
    static JvmReading ofOption(long heapOptionBytes) {
        return new JvmReading(0, 0, 0, heapOptionBytes, heapOptionBytes, 0, 0, 0);
    }

    static JvmReading of(PerfCounters counters, long heapOptionBytes) {
        boolean isDivided = DIVIDED_HEAPS.contains(counters.texts().getOrDefault("sun.gc.policy.name", ""));
        long used = 0;
        long committed = 0;
        long max = 0;
        for (int generation = 0; generation < GENERATIONS; generation++) {
            String prefix = "sun.gc.generation." + generation;
            for (int space = 0; space < SPACES; space++) {
                used += counters.number(prefix + ".space." + space + ".used");
            }
            committed += counters.number(prefix + ".capacity");
            long own = counters.number(prefix + ".maxCapacity");
            max = isDivided ? max + own : Math.max(max, own);
        }
        long gcMicros = gcMicros(counters);
        long eden = counters.number("sun.gc.generation.0.space.0.used");
        return new JvmReading(
                used,
                gcMicros == 0 ? 0 : used - eden,
                Math.min(committed, max),
                max,
                heapOptionBytes,
                counters.number("sun.gc.metaspace.used"),
                counters.number("java.threads.live"),
                gcMicros);
    }

    private static long gcMicros(PerfCounters counters) {
        long ticks = 0;
        for (int collector = 0; collector < COLLECTORS; collector++) {
            ticks += counters.number("sun.gc.collector." + collector + ".time");
        }
        long ticksPerSecond = counters.number("sun.os.hrt.frequency");
        return ticksPerSecond == 0 ? 0 : (long) (ticks * MICROS_PER_SECOND / ticksPerSecond);
    }
}
