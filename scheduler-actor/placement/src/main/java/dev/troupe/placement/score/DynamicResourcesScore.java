package dev.troupe.placement.score;

import dev.troupe.placement.NodeTable;
import dev.troupe.placement.PodInfo;

/** Prefers nodes that serve earlier alternatives ({@code firstAvailable}) of the pod's claims. */
public final class DynamicResourcesScore implements Score {

    @Override
    public String name() {
        return "DynamicResources";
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
        return !pod.deviceClaims().isEmpty();
    }

    @Override
    public long mark(PodInfo pod, NodeTable nodes, int place) {
        return nodes.devices().attempt(pod).preference(nodes, place);
    }
}
