package dev.troupe.placement.filter;

import dev.troupe.api.select.Taint;
import dev.troupe.placement.ClusterEvent;
import dev.troupe.placement.NodeTable;
import dev.troupe.placement.PodInfo;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Excludes cordoned nodes, unless the pod tolerates the corresponding taint. */
public final class NodeUnschedulable implements Filter {
    private static final Taint CORDON = new Taint("node.kubernetes.io/unschedulable", "", "NoSchedule", null);
    private static final List<String> REASONS = List.of("node(s) were unschedulable");

    @Override
    public boolean passes(PodInfo pod, NodeTable nodes, int place) {
        return !nodes.unschedulable(place) || pod.tolerates(CORDON);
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
        return EnumSet.of(ClusterEvent.NODE_ADDED, ClusterEvent.NODE_TAINTS);
    }
}
