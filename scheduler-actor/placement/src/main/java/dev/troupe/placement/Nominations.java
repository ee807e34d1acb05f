package dev.troupe.placement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The pending pods for which others are deleted on a node. Each counts on that node, so that pods with the same or a
 * lower priority do not take its place. For one thread.
 */
public final class Nominations {
    private final NodeTable nodes;
    private final Map<String, Nomination> byPod = new HashMap<>();
    private final TreeMap<Integer, Map<String, Nomination>> byPriority = new TreeMap<>();
    private final List<Nomination> hidden = new ArrayList<>();

    /** @param reserved the pod under another uid, because the table must not contain the pending pod itself */
    private record Nomination(PodInfo pod, PodInfo reserved, String node) {}

    public Nominations(NodeTable nodes) {
        this.nodes = nodes;
    }

    /** The node that was chosen for the pod; null for none. */
    public @Nullable String nodeOf(String podUid) {
        Nomination nomination = byPod.get(podUid);
        return nomination == null ? null : nomination.node();
    }

    /** Reserves the pod's resources on a node, and releases those on another one. */
    public void put(PodInfo pod, String node) {
        remove(pod.uid());
        Nomination nomination = new Nomination(pod, pod.reserved("reserved-"), node);
        byPod.put(pod.uid(), nomination);
        byPriority.computeIfAbsent(pod.priority(), missing -> new HashMap<>()).put(pod.uid(), nomination);
        nodes.putPod(nomination.reserved(), node);
    }

    /** Returns whether the pod had a nomination. */
    public boolean remove(String podUid) {
        Nomination nomination = byPod.remove(podUid);
        if (nomination == null) {
            return false;
        }
        int priority = nomination.pod().priority();
        Map<String, Nomination> equals = byPriority.get(priority);
        if (equals != null && equals.remove(podUid) != null && equals.isEmpty()) {
            byPriority.remove(priority);
        }
        nodes.removePod(nomination.reserved().uid());
        return true;
    }

    /** The pods with a lower priority that wait for the same node. They have to look for another one. */
    public List<PodInfo> below(int priority, String node) {
        return byPriority.headMap(priority).values().stream()
                .flatMap(equals -> equals.values().stream())
                .filter(nomination -> nomination.node().equals(node))
                .map(Nomination::pod)
                .toList();
    }

    /** Releases what this pod need not respect, until {@link #restore()}: its own reservation and those of lower priority. */
    public void hideFor(PodInfo pod) {
        if (byPod.isEmpty()) {
            return;
        }
        byPriority.headMap(pod.priority()).values().forEach(lower -> hidden.addAll(lower.values()));
        Nomination own = byPod.get(pod.uid());
        if (own != null) {
            hidden.add(own);
        }
        hidden.forEach(nomination -> nodes.removePod(nomination.reserved().uid()));
    }

    /** Reserves again what {@link #hideFor} released. */
    public void restore() {
        hidden.forEach(nomination -> nodes.putPod(nomination.reserved(), nomination.node()));
        hidden.clear();
    }
}
