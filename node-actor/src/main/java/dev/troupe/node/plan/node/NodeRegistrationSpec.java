package dev.troupe.node.plan.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.IpFamily;
import dev.troupe.api.IpRanges;
import dev.troupe.api.Json;
import java.util.List;
import java.util.Map;

/**
 * Values of the Node object that do not come from the machine itself.
 *
 * @param taints set only when the Node is created; after that the administrator manages them
 * @param podCidr the subnet of the node's pods, or two with a comma between them; empty for none
 * @param annotations maintained by the agent
 */
public record NodeRegistrationSpec(List<NodeTaint> taints, String podCidr, Map<String, String> annotations) {
    public NodeRegistrationSpec {
        taints = List.copyOf(taints);
        annotations = Map.copyOf(annotations);
    }

    /** Whether a Node object lacks the subnet. An existing one is never changed. */
    public boolean lacksSubnet(JsonNode node) {
        return !podCidr.isEmpty() && Json.text(node.path("spec"), "podCIDR").isEmpty();
    }

    /** Writes the subnet into a node's spec. */
    public void putSubnet(ObjectNode spec) {
        if (!podCidr.isEmpty()) {
            List<String> subnets = List.of(podCidr.split(",", -1));
            subnets.forEach(spec.put("podCIDR", subnets.getFirst()).putArray("podCIDRs")::add);
        }
    }

    /** The family of the first subnet; IPv4 if there is none. */
    public IpFamily primaryFamily() {
        return podCidr.isEmpty()
                ? IpFamily.V4
                : IpRanges.parse(podCidr).families().getFirst();
    }

    /** The labels and annotations that differ, as the metadata of a merge patch; empty if none do. */
    public ObjectNode missingMetadata(JsonNode node, NodeFacts facts) {
        ObjectNode missing = Json.object();
        JsonNode metadata = node.path("metadata");
        put(missing, "labels", metadata.path("labels"), NodeStatusPlan.labels(facts));
        put(missing, "annotations", metadata.path("annotations"), annotations);
        return missing;
    }

    private static void put(ObjectNode missing, String field, JsonNode has, Map<String, String> wanted) {
        wanted.forEach((name, value) -> {
            if (!value.equals(has.path(name).asText(null))) {
                Json.child(missing, field).put(name, value);
            }
        });
    }
}
