package dev.troupe.placement.filter;

import dev.troupe.placement.ClusterEvent;
import dev.troupe.placement.NodeTable;
import dev.troupe.placement.PodInfo;
import dev.troupe.placement.PodRequests;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The node must have enough free resources: number of pods, CPU, memory, and all others. */
public final class NodeResourcesFit implements Filter {

    @Override
    public boolean passes(PodInfo pod, NodeTable nodes, int place) {
        PodRequests requests = pod.requests();
        if (nodes.usedPods(place) + 1 > nodes.allocatablePods(place)) {
            return false;
        }
        if (!fits(requests.millicores(), nodes.usedMillicores(place), nodes.allocatableMillicores(place))
                || !fits(requests.memoryBytes(), nodes.usedMemoryBytes(place), nodes.allocatableMemoryBytes(place))
                || !fits(
                        requests.ephemeralBytes(),
                        nodes.usedEphemeralBytes(place),
                        nodes.allocatableEphemeralBytes(place))) {
            return false;
        }
        for (int i = 0; i < requests.scalars().length; i++) {
            int scalar = requests.scalars()[i];
            if (!fits(
                            requests.scalarAmounts()[i],
                            nodes.usedScalar(place, scalar),
                            nodes.allocatableScalar(place, scalar))
                    && !comesFromClass(nodes, place, scalar)) {
                return false;
            }
        }
        return true;
    }

    /** Whether {@link DynamicResourcesFit} decides about this extended resource, because the node does not have it itself. */
    private static boolean comesFromClass(NodeTable nodes, int place, int scalar) {
        return nodes.allocatableScalar(place, scalar) == 0
                && nodes.devices().classFor(nodes.scalarName(scalar)) != null;
    }

    private static boolean fits(long wanted, long used, long allocatable) {
        return wanted == 0 || wanted <= allocatable - used;
    }

    @Override
    public List<String> reasons(PodInfo pod, NodeTable nodes, int place) {
        PodRequests requests = pod.requests();
        List<String> reasons = new ArrayList<>();
        if (nodes.usedPods(place) + 1 > nodes.allocatablePods(place)) {
            reasons.add("Too many pods");
        }
        if (!fits(requests.millicores(), nodes.usedMillicores(place), nodes.allocatableMillicores(place))) {
            reasons.add("Insufficient cpu");
        }
        if (!fits(requests.memoryBytes(), nodes.usedMemoryBytes(place), nodes.allocatableMemoryBytes(place))) {
            reasons.add("Insufficient memory");
        }
        if (!fits(requests.ephemeralBytes(), nodes.usedEphemeralBytes(place), nodes.allocatableEphemeralBytes(place))) {
            reasons.add("Insufficient ephemeral-storage");
        }
        for (int i = 0; i < requests.scalars().length; i++) {
            int scalar = requests.scalars()[i];
            if (!fits(
                            requests.scalarAmounts()[i],
                            nodes.usedScalar(place, scalar),
                            nodes.allocatableScalar(place, scalar))
                    && !comesFromClass(nodes, place, scalar)) {
                reasons.add("Insufficient " + nodes.scalarName(scalar));
            }
        }
        return reasons;
    }

    /** Removing pods does not help if the node would be too small even when empty. */
    @Override
    public boolean couldPass(PodInfo pod, NodeTable nodes, int place) {
        PodRequests requests = pod.requests();
        boolean large = requests.millicores() > nodes.allocatableMillicores(place)
                || requests.memoryBytes() > nodes.allocatableMemoryBytes(place)
                || requests.ephemeralBytes() > nodes.allocatableEphemeralBytes(place);
        for (int i = 0; i < requests.scalars().length; i++) {
            large |= requests.scalarAmounts()[i] > nodes.allocatableScalar(place, requests.scalars()[i])
                    && !comesFromClass(nodes, place, requests.scalars()[i]);
        }
        return !large;
    }

    @Override
    public Set<ClusterEvent> helpedBy() {
        return EnumSet.of(
                ClusterEvent.NODE_ADDED,
                ClusterEvent.NODE_ALLOCATABLE,
                ClusterEvent.POD_GONE,
                ClusterEvent.POD_SCALED_DOWN,
                ClusterEvent.DEVICE_CLASS);
    }
}
