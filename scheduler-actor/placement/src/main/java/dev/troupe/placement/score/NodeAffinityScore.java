package dev.troupe.placement.score;

import dev.troupe.api.view.AffinityView;
import dev.troupe.placement.NodeTable;
import dev.troupe.placement.PodInfo;

/** Prefers nodes that match the pod's preferred node affinity. */
public final class NodeAffinityScore implements Score {

    @Override
    public String name() {
        return "NodeAffinity";
    }

    @Override
    public int defaultWeight() {
        return 2;
    }

    @Override
    public Scale scale() {
        return Scale.HIGHEST_BEST;
    }

    @Override
    public boolean concerns(PodInfo pod, NodeTable nodes) {
        return !pod.preferred().isEmpty();
    }

    @Override
    public long mark(PodInfo pod, NodeTable nodes, int place) {
        long sum = 0;
        for (int i = 0; i < pod.preferred().size(); i++) {
            AffinityView.PreferredNodes preferred = pod.preferred().get(i);
            if (preferred.preference().matches(nodes.name(place), nodes.labels(place))) {
                sum += preferred.weight();
            }
        }
        return sum;
    }
}
