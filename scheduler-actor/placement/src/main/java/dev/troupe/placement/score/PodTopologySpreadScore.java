package dev.troupe.placement.score;

import dev.troupe.placement.NodeTable;
import dev.troupe.placement.PodInfo;
import dev.troupe.placement.Siblings;
import dev.troupe.placement.SpreadConstraint;
import dev.troupe.placement.TopologyPairCounts;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Prefers nodes in topology domains with few pods of the same group. The pod's spread constraints select the group. For
 * a pod without constraints, the group is all pods of the same controller, spread over nodes and zones.
 */
public final class PodTopologySpreadScore implements Score {
    private final List<SpreadConstraint> constraints;
    private final TopologyPairCounts counts;
    private final Map<String, Integer> siblingsOnNodes;
    private final Map<String, Integer> siblingsInZones;

    /** Creates a score without pods; {@link #prepare} collects them. */
    public PodTopologySpreadScore() {
        this(List.of(), new TopologyPairCounts(), Map.of(), Map.of());
    }

    private PodTopologySpreadScore(
            List<SpreadConstraint> constraints,
            TopologyPairCounts counts,
            Map<String, Integer> siblingsOnNodes,
            Map<String, Integer> siblingsInZones) {
        this.constraints = constraints;
        this.counts = counts;
        this.siblingsOnNodes = siblingsOnNodes;
        this.siblingsInZones = siblingsInZones;
    }

    @Override
    public String name() {
        return "PodTopologySpread";
    }

    @Override
    public int defaultWeight() {
        return 2;
    }

    @Override
    public Scale scale() {
        return Scale.LOWEST_BEST;
    }

    @Override
    public boolean concerns(PodInfo pod, NodeTable nodes) {
        return pod.spread().isEmpty()
                ? !pod.controllerUid().isEmpty()
                : pod.spread().stream().anyMatch(constraint -> !constraint.required());
    }

    @Override
    public Score prepare(PodInfo pod, NodeTable nodes) {
        List<SpreadConstraint> asked = pod.spread().stream()
                .filter(constraint -> !constraint.required())
                .toList();
        TopologyPairCounts found = new TopologyPairCounts();
        if (asked.isEmpty()) {
            String controller = pod.controllerUid();
            return new PodTopologySpreadScore(
                    asked,
                    found,
                    nodes.siblings().onNodes(controller),
                    nodes.siblings().inZones(controller));
        }
        for (int place = 0; place < nodes.size(); place++) {
            count(pod, nodes, place, asked, found);
        }
        return new PodTopologySpreadScore(asked, found, Map.of(), Map.of());
    }

    private static void count(
            PodInfo pod, NodeTable nodes, int place, List<SpreadConstraint> asked, TopologyPairCounts found) {
        for (PodInfo other : nodes.pods(place)) {
            if (!other.key().namespace().equals(pod.key().namespace())
                    || other.object().header().terminating()) {
                continue;
            }
            for (SpreadConstraint constraint : asked) {
                String value = nodes.labels(place).get(constraint.topologyKey());
                if (value != null && constraint.counts(other.object().header().labels())) {
                    found.add(constraint.topologyKey(), value, 1);
                }
            }
        }
    }

    @Override
    public long mark(PodInfo pod, NodeTable nodes, int place) {
        if (constraints.isEmpty()) {
            String zone = nodes.labels(place).get(Siblings.ZONE);
            return (long) siblingsOnNodes.getOrDefault(nodes.name(place), 0)
                    + (zone == null ? 0 : siblingsInZones.getOrDefault(zone, 0));
        }
        long sum = 0;
        for (int i = 0; i < constraints.size(); i++) {
            String key = constraints.get(i).topologyKey();
            sum += inDomain(key, nodes.labels(place).get(key));
        }
        return sum;
    }

    private long inDomain(String topologyKey, @Nullable String value) {
        return value == null ? 0 : counts.get(topologyKey, value);
    }
}
