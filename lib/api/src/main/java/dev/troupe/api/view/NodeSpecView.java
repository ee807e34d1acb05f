package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.troupe.api.Json;
import dev.troupe.api.select.Taint;
import java.util.List;

/** The spec of a Node. */
public final class NodeSpecView {
    private final JsonNode tree;

    NodeSpecView(JsonNode tree) {
        this.tree = tree;
    }

    public String podCIDR() {
        return Json.text(tree, "podCIDR");
    }

    /** One subnet, or one of each family; the first is {@link #podCIDR}. */
    public List<String> podCIDRs() {
        List<String> all = ViewFields.list(tree.path("podCIDRs"), JsonNode::asText);
        return all.isEmpty() && !podCIDR().isEmpty() ? List.of(podCIDR()) : all;
    }

    public boolean unschedulable() {
        return tree.path("unschedulable").asBoolean();
    }

    public List<Taint> taints() {
        return Taint.of(tree.path("taints"));
    }

    /** In the order of {@link #taints}. */
    public ArrayNode copyTaints() {
        return ViewFields.copyList(tree.path("taints"));
    }
}
