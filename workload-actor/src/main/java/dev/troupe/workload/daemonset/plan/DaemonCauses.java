package dev.troupe.workload.daemonset.plan;

import dev.troupe.protocol.journal.Cause;
import dev.troupe.protocol.journal.Reason;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Why a DaemonSet creates or deletes the pod on a node: the node changed, the template did, or the last pod ended. */
public final class DaemonCauses {
    /** @param cause why the node has this fit */
    private record Decided(Placement.Fit fit, Cause cause) {}

    private final Map<String, Decided> fits = new HashMap<>();
    /** The nodes that have changed since the last plan. */
    private final Map<String, Cause> changedNodes = new HashMap<>();
    /** The end of the last pod on each node. */
    private final Map<String, Cause> ended = new HashMap<>();

    private Map<String, Cause> removedNodes = Map.of();
    private @Nullable Placement last;

    /** Records that a node was added or removed, or that its labels or taints changed. */
    public void nodeChanged(String node, long revision) {
        changedNodes.put(node, Reason.NODE.at(revision));
    }

    /**
     * Records the change of a pod.
     *
     * @param before null if the pod is new to the set
     * @param after null if it is gone
     */
    public void podChanged(@Nullable DaemonPod before, @Nullable DaemonPod after, long revision) {
        if (before != null
                && (after == null || !after.pod().active())
                && (before.pod().active() || !ended.containsKey(before.target()))) {
            ended.put(before.target(), Reason.REPLACES.at(revision));
        }
    }

    /** Records which nodes fit the DaemonSet according to this plan. */
    public void planned(DaemonSetFacts set, DaemonSetPlan plan) {
        Set<String> present = new HashSet<>();
        for (DaemonNode node : plan.nodes()) {
            present.add(node.name());
            Decided before = fits.get(node.name());
            if (before == null || before.fit() != node.fit()) {
                fits.put(node.name(), new Decided(node.fit(), ofFit(set, node.name(), before == null)));
                ended.remove(node.name());
            }
        }
        fits.keySet().retainAll(present);
        ended.keySet().retainAll(present);
        changedNodes.keySet().removeAll(present);
        removedNodes = Map.copyOf(changedNodes);
        changedNodes.clear();
        last = set.placement();
    }

    private Cause ofFit(DaemonSetFacts set, String node, boolean isNew) {
        Cause template = Reason.TEMPLATE.at(set.object());
        if (last == null) {
            // A controller that starts beside an older set has not seen what happened before.
            return set.status().path("observedGeneration").asLong() == 0 ? template : Cause.UNKNOWN;
        }
        Cause ofNode = changedNodes.get(node);
        if (ofNode == null) {
            return template;
        }
        return isNew || last.equals(set.placement()) ? ofNode : Cause.UNKNOWN;
    }

    /** Why each node of {@link DaemonSetPlan#create} gets a pod. */
    public Map<String, Cause> ofCreations(DaemonSetFacts set, DaemonSetPlan plan) {
        Map<String, Cause> causes = new HashMap<>();
        for (DaemonNode node : plan.nodes()) {
            boolean surge = !node.running().isEmpty();
            causes.put(
                    node.name(),
                    surge ? Reason.TEMPLATE.at(set.object()) : ended.getOrDefault(node.name(), ofFit(node.name())));
        }
        return causes;
    }

    private Cause ofFit(String node) {
        Decided decided = fits.get(node);
        return decided == null ? removedNodes.getOrDefault(node, Cause.UNKNOWN) : decided.cause();
    }

    /** @param hash of the current revision */
    public Cause ofDeletion(DaemonSetFacts set, DaemonPod pod, String hash) {
        Decided node = fits.get(pod.target());
        if (node == null || node.fit() == Placement.Fit.NONE) {
            return ofFit(pod.target());
        }
        if (pod.pod().finished()) {
            return Reason.ENDED.at(0);
        }
        return pod.updated(set, hash) || !set.rolling() ? Cause.UNKNOWN : Reason.TEMPLATE.at(set.object());
    }
}
