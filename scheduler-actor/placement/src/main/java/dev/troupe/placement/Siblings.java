package dev.troupe.placement;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The numbers of each controller's pods on each node and in each zone. For one thread. */
public final class Siblings {
    /** The label of nodes that names their zone. */
    public static final String ZONE = "topology.kubernetes.io/zone";

    private final Function<String, @Nullable String> zoneOfNode;
    private final Map<String, Map<String, Integer>> onNodes = new HashMap<>();

    /** Added up when they are first needed after a change of the nodes, and then kept up to date. */
    private final Map<String, Map<String, Integer>> inZones = new HashMap<>();

    /** @param zoneOfNode null for an unknown node, or one without a zone */
    Siblings(Function<String, @Nullable String> zoneOfNode) {
        this.zoneOfNode = zoneOfNode;
    }

    /** By the node's name. */
    public Map<String, Integer> onNodes(String controllerUid) {
        return onNodes.getOrDefault(controllerUid, Map.of());
    }

    /** By the zone's name. */
    public Map<String, Integer> inZones(String controllerUid) {
        if (!onNodes.containsKey(controllerUid)) {
            return Map.of();
        }
        return inZones.computeIfAbsent(controllerUid, first -> {
            Map<String, Integer> zones = new HashMap<>();
            onNodes(controllerUid).forEach((node, number) -> add(zones, zoneOfNode.apply(node), number));
            return zones;
        });
    }

    /** @param sign 1 for a pod that comes, -1 for one that goes */
    void count(String controllerUid, String node, int sign) {
        Map<String, Integer> nodes = onNodes.computeIfAbsent(controllerUid, first -> new HashMap<>());
        add(nodes, node, sign);
        Map<String, Integer> zones = inZones.get(controllerUid);
        if (nodes.isEmpty()) {
            onNodes.remove(controllerUid);
            inZones.remove(controllerUid);
        } else if (zones != null) {
            add(zones, zoneOfNode.apply(node), sign);
        }
    }

    /** A node has come or gone, or has other labels. */
    void nodesChanged() {
        inZones.clear();
    }

    private static void add(Map<String, Integer> counts, @Nullable String key, int number) {
        if (key != null) {
            counts.merge(key, number, (before, change) -> before + change == 0 ? null : before + change);
        }
    }
}
