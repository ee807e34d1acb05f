package dev.troupe.placement.filter;

import dev.troupe.placement.ClusterEvent;
import dev.troupe.placement.NodeTable;
import dev.troupe.placement.PodInfo;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Keeps pods with trust bundles or certificates from the nodes of an older Troupe, which would start them without these files. */
public final class NodeDeclaredFeatures implements Filter {
    private static final List<String> REASONS = List.of("node(s) didn't match Pod's required features");

    @Override
    public boolean concerns(PodInfo pod, NodeTable nodes) {
        return pod.projectsCertificates();
    }

    @Override
    public boolean passes(PodInfo pod, NodeTable nodes, int place) {
        return !pod.projectsCertificates() || !nodes.ignoresCertificates(place);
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
        return EnumSet.of(ClusterEvent.NODE_ADDED, ClusterEvent.NODE_LABELS);
    }
}
