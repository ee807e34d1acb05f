package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** Defaults of Nodes: the allocatable resources are the whole capacity. */
final class NodeDefaults {
    private NodeDefaults() {}

    static void apply(ObjectNode node) {
        if (node.get("status") instanceof ObjectNode status
                && status.get("capacity") instanceof ObjectNode capacity
                && TreeDefaults.isAbsent(status, "allocatable")) {
            status.set("allocatable", capacity.deepCopy());
        }
        if (node.get("spec") instanceof ObjectNode spec) {
            PairedFields.align(spec, "podCIDR", "podCIDRs", "");
        }
    }
}
