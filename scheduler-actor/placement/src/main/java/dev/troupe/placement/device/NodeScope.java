package dev.troupe.placement.device;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.select.NodeSelectorTerm;
import java.util.List;
import java.util.Map;

/**
 * The nodes that can use a device or an allocation.
 *
 * @param nodeName the only one; empty if it is not given by name
 * @param selector as in the API; missing for all nodes
 */
record NodeScope(String nodeName, JsonNode selector, List<NodeSelectorTerm> terms) {
    /** @param owner a slice's spec, a device or an allocation */
    static NodeScope of(JsonNode owner, String nodeName) {
        JsonNode selector = owner.path("nodeSelector");
        return new NodeScope(nodeName, selector, NodeSelectorTerm.listOf(selector.path("nodeSelectorTerms")));
    }

    boolean contains(String node, Map<String, String> labels) {
        if (!nodeName.isEmpty()) {
            return nodeName.equals(node);
        }
        for (NodeSelectorTerm term : terms) {
            if (term.matches(node, labels)) {
                return true;
            }
        }
        return !selector.isObject();
    }
}
