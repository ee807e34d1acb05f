package dev.troupe.placement.filter;

import dev.troupe.placement.ClusterEvent;
import dev.troupe.placement.Namespaces;
import dev.troupe.placement.NodeTable;
import dev.troupe.placement.PodAffinityTerm;
import dev.troupe.placement.PodInfo;
import dev.troupe.placement.TopologyPairCounts;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The node must satisfy the pod's required affinity and anti-affinity, and the required anti-affinity of existing pods.
 */
public final class InterPodAffinity implements Filter {
    private static final List<String> NOT_NEAR = List.of("node(s) didn't match pod affinity rules");
    private static final List<String> NOT_FAR = List.of("node(s) didn't match pod anti-affinity rules");
    private static final List<String> NOT_WANTED = List.of("node(s) didn't satisfy existing pods anti-affinity rules");

    private final TopologyPairCounts near;
    private final TopologyPairCounts far;
    private final TopologyPairCounts unwanted;

    /** Creates a filter without pods; {@link #prepare} collects them. */
    public InterPodAffinity() {
        this(new TopologyPairCounts(), new TopologyPairCounts(), new TopologyPairCounts());
    }

    private InterPodAffinity(TopologyPairCounts near, TopologyPairCounts far, TopologyPairCounts unwanted) {
        this.near = near;
        this.far = far;
        this.unwanted = unwanted;
    }

    @Override
    public boolean concerns(PodInfo pod, NodeTable nodes) {
        return !pod.affinity().requiresNothing() || !nodes.keepingOthersFar().isEmpty();
    }

    @Override
    public Filter prepare(PodInfo pod, NodeTable nodes) {
        if (!concerns(pod, nodes)) {
            return this;
        }
        InterPodAffinity prepared = new InterPodAffinity();
        for (PodInfo other : nodes.keepingOthersFar()) {
            Map<String, String> labels = nodes.labelsOfNodeOf(other.uid());
            other.affinity().far().stream()
                    .filter(term -> term.matches(pod, nodes.namespaces()))
                    .forEach(term -> count(prepared.unwanted, term, labels));
        }
        if (!pod.affinity().requiresNothing()) {
            for (int place = 0; place < nodes.size(); place++) {
                for (PodInfo other : nodes.pods(place)) {
                    prepared.meet(pod, other, nodes.labels(place), nodes.namespaces());
                }
            }
        }
        return prepared;
    }

    private void meet(PodInfo pod, PodInfo other, Map<String, String> nodeLabels, Namespaces namespaces) {
        List<PodAffinityTerm> wanted = pod.affinity().near();
        if (!wanted.isEmpty() && matchesAll(wanted, other, namespaces)) {
            wanted.forEach(term -> count(near, term, nodeLabels));
        }
        pod.affinity().far().stream()
                .filter(term -> term.matches(other, namespaces))
                .forEach(term -> count(far, term, nodeLabels));
    }

    private static boolean matchesAll(List<PodAffinityTerm> terms, PodInfo pod, Namespaces namespaces) {
        return terms.stream().allMatch(term -> term.matches(pod, namespaces));
    }

    private static void count(TopologyPairCounts counts, PodAffinityTerm term, Map<String, String> nodeLabels) {
        String value = nodeLabels.get(term.topologyKey());
        if (value != null) {
            counts.add(term.topologyKey(), value, 1);
        }
    }

    @Override
    public boolean passes(PodInfo pod, NodeTable nodes, int place) {
        Map<String, String> labels = nodes.labels(place);
        return isNear(pod, nodes, labels) && isFar(pod, labels) && !unwanted.touches(labels);
    }

    /** The first pod of a group with affinity to itself may run anywhere, because no other pod exists. */
    private boolean isNear(PodInfo pod, NodeTable nodes, Map<String, String> labels) {
        List<PodAffinityTerm> terms = pod.affinity().near();
        boolean allNear = true;
        for (int i = 0; i < terms.size(); i++) {
            String value = labels.get(terms.get(i).topologyKey());
            if (value == null) {
                return false;
            }
            allNear &= near.get(terms.get(i).topologyKey(), value) > 0;
        }
        return allNear || (near.isEmpty() && matchesAll(terms, pod, nodes.namespaces()));
    }

    private boolean isFar(PodInfo pod, Map<String, String> labels) {
        List<PodAffinityTerm> terms = pod.affinity().far();
        for (int i = 0; i < terms.size(); i++) {
            String value = labels.get(terms.get(i).topologyKey());
            if (value != null && far.get(terms.get(i).topologyKey(), value) > 0) {
                return false;
            }
        }
        return true;
    }

    @Override
    public List<String> reasons(PodInfo pod, NodeTable nodes, int place) {
        Map<String, String> labels = nodes.labels(place);
        if (!isNear(pod, nodes, labels)) {
            return NOT_NEAR;
        }
        return isFar(pod, labels) ? NOT_WANTED : NOT_FAR;
    }

    @Override
    public boolean couldPass(PodInfo pod, NodeTable nodes, int place) {
        return isNear(pod, nodes, nodes.labels(place));
    }

    @Override
    public Set<ClusterEvent> helpedBy() {
        return EnumSet.of(
                ClusterEvent.NODE_ADDED, ClusterEvent.NODE_LABELS, ClusterEvent.POD_GONE, ClusterEvent.POD_PLACED);
    }
}
