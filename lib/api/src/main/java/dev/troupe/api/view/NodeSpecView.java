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
