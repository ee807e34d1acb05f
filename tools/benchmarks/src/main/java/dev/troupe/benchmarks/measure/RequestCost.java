package dev.troupe.benchmarks.measure;

import java.util.Locale;

/**
 * What one request costs the node's JVM. Unlike rates and latencies, this hardly depends on the other load of the
 * machine.
 *
 * @param cpuMicros processor time in microseconds
 * @param allocatedKib memory that was allocated, in KiB
 */
public record RequestCost(double cpuMicros, double allocatedKib) {
    private static final double MICROS_PER_MILLI = 1000;
    private static final double BYTES_PER_KIB = 1024;

    /** The share of one of these many requests, which ran between two measurements. */
    public static RequestCost between(JvmUse before, JvmUse after, int requests) {
        return new RequestCost(
                (after.cpuMillis() - before.cpuMillis()) * MICROS_PER_MILLI / requests,
                after.allocatedSince(before) / BYTES_PER_KIB / requests);
    }

    /** As {@code NAME.cpuMicros=… NAME.allocatedKiB=…}. */
    public String line(String name) {
        return String.format(
                Locale.ROOT, "%1$s.cpuMicros=%2$.0f %1$s.allocatedKiB=%3$.1f", name, cpuMicros, allocatedKib);
    }
}
