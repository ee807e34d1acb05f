package dev.troupe.placement.score;

import dev.troupe.placement.NodeTable;
import dev.troupe.placement.PodInfo;

/**
 * Prefers nodes whose CPU and memory would be used in similar proportion, so that neither is exhausted long before the
 * other.
 */
public final class NodeResourcesBalancedAllocation implements Score {

    @Override
    public String name() {
        return "NodeResourcesBalancedAllocation";
    }

    @Override
    public int defaultWeight() {
        return 1;
    }

    @Override
    public Scale scale() {
        return Scale.AS_IS;
    }

    /** A pod without requests does not change the balance. */
    @Override
    public boolean concerns(PodInfo pod, NodeTable nodes) {
        return !pod.requests().isEmpty();
    }

    @Override
    public long mark(PodInfo pod, NodeTable nodes, int place) {
        if (nodes.allocatableMillicores(place) == 0 || nodes.allocatableMemoryBytes(place) == 0) {
            return MAX;
        }
        double cpu =
                fraction(nodes.usedMillicores(place) + pod.requests().millicores(), nodes.allocatableMillicores(place));
        double memory = fraction(
                nodes.usedMemoryBytes(place) + pod.requests().memoryBytes(), nodes.allocatableMemoryBytes(place));
        // The standard deviation of two values is half their difference.
        return (long) ((1 - Math.abs(cpu - memory) / 2) * MAX);
    }

    private static double fraction(long used, long allocatable) {
        return Math.min(1.0, (double) used / allocatable);
    }
}
