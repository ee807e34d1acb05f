package dev.troupe.protocol.metrics;

import java.util.List;

/**
 * The usage of a node, and of the pods on it.
 *
 * @param usage the usage of all processes on the machine
 */
public record NodeUsage(String node, ResourceUsage usage, List<PodMetrics> pods) {

    public NodeUsage {
        pods = List.copyOf(pods);
    }
}
