package dev.troupe.placement.filter;

import dev.troupe.placement.ClusterEvent;
import dev.troupe.placement.NodeTable;
import dev.troupe.placement.PodInfo;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** A pod with a node name may run only on that node. */
public final class NodeName implements Filter {
    private static final List<String> REASONS = List.of("node(s) didn't match the requested node name");

    @Override
    public boolean concerns(PodInfo pod, NodeTable nodes) {
        return !pod.nodeName().isEmpty();
    }

    @Override
    public boolean passes(PodInfo pod, NodeTable nodes, int place) {
        return pod.nodeName().isEmpty() || pod.nodeName().equals(nodes.name(place));
    }

    @Override
    public List<String> reasons(PodInfo pod, NodeTable nodes, int place) {
        return REASONS;
    }

    @Override
    public boolean couldPass(PodInfo pod, NodeTable nodes, int place) {
        return false;
    }

    @Override
    public Set<ClusterEvent> helpedBy() {
        return EnumSet.of(ClusterEvent.NODE_ADDED);
    }
}
