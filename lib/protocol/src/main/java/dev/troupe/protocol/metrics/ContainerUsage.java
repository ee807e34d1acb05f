package dev.troupe.protocol.metrics;

import java.time.Instant;

/**
 * The usage of a running container.
 *
 * @param startedAt the start of this instance of the container
 */
public record ContainerUsage(String name, Instant startedAt, ResourceUsage usage) {}
