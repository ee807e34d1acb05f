package dev.troupe.service.bgp.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.view.ConditionView;
import dev.troupe.api.view.NodeView;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.network.BgpPeers;
import dev.troupe.protocol.node.NodeCondition;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Each node reports a session as a condition of its own Node. The status of a BGPPeer is their summary. */
public final class SessionConditions {
    private static final String PREFIX = "bgp.troupe.dev/";
    private static final int NAMED_NODES = 3;

    private SessionConditions() {}

    /** The Node's conditions about sessions. */
    public static List<ConditionView> of(NodeView node) {
        return node.status().conditions().stream()
                .filter(condition -> condition.type().startsWith(PREFIX))
                .toList();
    }

    /**
     * The strategic patch for a Node's status; empty if it is right.
     *
     * @param states by the name of the peer
     */
    public static Optional<ObjectNode> nodePatch(NodeView node, Map<String, SessionState> states, Instant now) {
        ObjectNode patch = Json.object();
        ArrayNode changes = patch.putObject("status").putArray("conditions");
        for (ConditionView condition : of(node)) {
            if (!states.containsKey(condition.type().substring(PREFIX.length()))) {
                changes.addObject().put("type", condition.type()).put("$patch", "delete");
            }
        }
        states.forEach((peer, state) -> new NodeCondition(
                        PREFIX + peer, state.works(), state.reason().apiName(), state.message())
                .change(node, now)
                .ifPresent(changes::add));
        return changes.isEmpty() ? Optional.empty() : Optional.of(patch);
    }

    /** The status that a BGPPeer should have. */
    public static ObjectNode peerStatus(JsonNode peer, List<NodeView> nodes, Instant now) {
        String type = PREFIX + ObjectMetaView.of(peer).name();
        List<NodeView> selected =
                nodes.stream().filter(node -> BgpPeers.selects(peer, node)).toList();
        // A cause that a node has named says more than the silence of another.
        List<NodeView> failing = selected.stream()
                .filter(node -> !node.status().condition(type).isTrue())
                .sorted(Comparator.comparing((NodeView node) ->
                                !node.status().condition(type).isFalse())
                        .thenComparing(node -> node.metadata().name()))
                .toList();
        ObjectNode status = Json.object().put("sessions", (selected.size() - failing.size()) + "/" + selected.size());
        status.set("conditions", Conditions.copy(peer.at("/status/conditions")));
        ObjectNode ready = Conditions.set(status, "Ready", !selected.isEmpty() && failing.isEmpty(), now);
        if (selected.isEmpty()) {
            ready.put("reason", "NoNodeSelected").put("message", "no node matches spec.nodeSelector");
        } else if (failing.isEmpty()) {
            ready.put("reason", "Established").put("message", "the sessions of all selected nodes are established");
        } else {
            ConditionView first = failing.getFirst().status().condition(type);
            String cause = first.exists() ? first.message() : "the node has not reported a session";
            ready.put("reason", first.reason().isEmpty() ? "NotReported" : first.reason())
                    .put("message", failing.getFirst().metadata().name() + ": " + cause + others(failing));
        }
        return status.put("reason", Json.text(ready, "reason")).put("message", Json.text(ready, "message"));
    }

    private static String others(List<NodeView> failing) {
        List<String> names = failing.stream()
                .skip(1)
                .limit(NAMED_NODES)
                .map(node -> node.metadata().name())
                .toList();
        String more = failing.size() > NAMED_NODES + 1 ? " and more" : "";
        return names.isEmpty() ? "" : " (also not working: " + String.join(", ", names) + more + ")";
    }
}
