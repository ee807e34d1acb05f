package dev.troupe.protocol.metrics;

import java.time.Duration;
import java.time.Instant;

/**
 * The processor time and memory that a container or a node uses.
 *
 * @param at the time of the measurement
 * @param window the time before it over which {@code nanoCores} is the average
 * @param cpuNanos processor time since the start
 * @param nanoCores billionths of a core
 * @param workingSetBytes memory without the file pages that the kernel can free at once, as a kubelet computes it
 */
public record ResourceUsage(Instant at, Duration window, long cpuNanos, long nanoCores, long workingSetBytes) {}
