package dev.troupe.cluster.nodelifecycle.plan;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.Timestamps;
import dev.troupe.api.select.Taint;
import dev.troupe.api.view.ConditionView;
import dev.troupe.api.view.NodeView;
import dev.troupe.protocol.node.ClusterVersion;
import dev.troupe.protocol.node.ShutdownNotice;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Computes the conditions of unreachable nodes, and the taints that follow from conditions, as Kubernetes' node
 * lifecycle controller does.
 */
public final class NodeHealthPlan {
    /** The prefix of the taints for a node's health. */
    private static final String PREFIX = "node.kubernetes.io/";

    static final String UNREACHABLE = PREFIX + "unreachable";
    private static final String NOT_READY = PREFIX + "not-ready";
    private static final String NETWORK = "NetworkUnavailable";
    private static final Map<String, String> PRESSURE = new TreeMap<>(Map.of(
            "MemoryPressure",
            PREFIX + "memory-pressure",
            NETWORK,
            PREFIX + "network-unavailable",
            "DiskPressure",
            PREFIX + "disk-pressure",
            "PIDPressure",
            PREFIX + "pid-pressure"));

    private NodeHealthPlan() {}

    /** The merge patch for the status of an unreachable node; null if the status is correct. */
    public static @Nullable ObjectNode statusPatch(
            NodeView node, NodeReachability presence, boolean hasLeft, Instant now) {
        if (presence == NodeReachability.HERE || presence == NodeReachability.UNKNOWN) {
            return null; // the node's own agent reports its status
        }
        boolean planned = hasLeft && presence == NodeReachability.AWAY;
        ArrayNode conditions = node.status().copyConditions();
        boolean changed = false;
        for (ConditionView condition : node.status().conditions()) {
            boolean overdue =
                    presence == NodeReachability.LOST && condition.message().equals(ShutdownNotice.STOPPED);
            // A network plugin sets its condition when it starts, and would not correct it.
            if ((overdue || !condition.status().equals("Unknown"))
                    && !condition.type().equals(NETWORK)) {
                changed = true;
                Conditions.set(conditions, condition.type(), "Unknown", now)
                        .put("reason", "NodeStatusUnknown")
                        .put("message", planned ? ShutdownNotice.STOPPED : "Kubelet stopped posting node status.");
            }
        }
        if (!changed) {
            return null;
        }
        ObjectNode patch = Json.object();
        patch.putObject("status").set("conditions", conditions);
        return patch;
    }

    /**
     * The merge patch that adds the taints for the node's health and removes outdated ones; null if they are correct.
     * It contains the object's revision, since it replaces the whole list.
     */
    public static @Nullable ObjectNode taintPatch(
            NodeView node, String revision, NodeReachability presence, Instant now) {
        if (presence == NodeReachability.UNKNOWN) {
            return null;
        }
        Map<String, String> desired = desired(node, presence);
        ArrayNode taints = Json.array();
        boolean changed = false;
        List<Taint> present = node.spec().taints();
        ArrayNode copies = node.spec().copyTaints();
        for (int i = 0; i < present.size(); i++) {
            String key = present.get(i).key();
            String name = key + ':' + present.get(i).effect();
            if (!isHealth(key) || desired.remove(name) != null) {
                taints.add(copies.get(i));
            } else {
                changed = true;
            }
        }
        for (String name : desired.keySet()) {
            int colon = name.lastIndexOf(':');
            ObjectNode taint =
                    taints.addObject().put("key", name.substring(0, colon)).put("effect", name.substring(colon + 1));
            taint.put("timeAdded", Timestamps.format(now));
            changed = true;
        }
        if (!changed) {
            return null;
        }
        ObjectNode patch = Json.object();
        patch.putObject("metadata").put("resourceVersion", revision);
        if (taints.isEmpty()) {
            patch.putObject("spec").putNull("taints");
        } else {
            patch.putObject("spec").set("taints", taints);
        }
        return patch;
    }

    private static boolean isHealth(String key) {
        return key.equals(UNREACHABLE) || key.equals(NOT_READY) || PRESSURE.containsValue(key);
    }

    /** Taints as {@code key:effect}, sorted. */
    private static Map<String, String> desired(NodeView node, NodeReachability presence) {
        Map<String, String> desired = new LinkedHashMap<>();
        switch (presence) {
            case LOST -> {
                desired.put(UNREACHABLE + ":NoSchedule", "");
                desired.put(UNREACHABLE + ":NoExecute", "");
            }
            case AWAY, UNKNOWN -> desired.put(UNREACHABLE + ":NoSchedule", "");
            case HERE -> {
                // Its reports are refused, so its conditions do not keep pods away.
                if (ClusterVersion.isRetired(node)) {
                    desired.put(NOT_READY + ":NoSchedule", "");
                }
                if (node.status().condition("Ready").isFalse()) {
                    desired.put(NOT_READY + ":NoSchedule", "");
                    // An agent that shuts down ends its pods itself, and some of them are to run again after the boot.
                    // Without a network plugin, the pods that run do not need one.
                    if (!ShutdownNotice.isOn(node) && !node.awaitsNetworkPlugin()) {
                        desired.put(NOT_READY + ":NoExecute", "");
                    }
                }
                PRESSURE.forEach((type, taint) -> {
                    if (node.status().condition(type).isTrue()) {
                        desired.put(taint + ":NoSchedule", "");
                    }
                });
            }
        }
        return desired;
    }
}
