package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.select.LabelSelector;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How evenly pods are to be spread over the values of a node label. */
public final class TopologySpreadConstraintView {
    private final JsonNode tree;

    TopologySpreadConstraintView(JsonNode tree) {
        this.tree = tree;
    }

    public String topologyKey() {
        return Json.text(tree, "topologyKey");
    }

    /** 1 if it is absent. */
    public int maxSkew() {
        return tree.path("maxSkew").asInt(1);
    }

    /** 1 if it is absent. */
    public int minDomains() {
        return tree.path("minDomains").asInt(1);
    }

    public String whenUnsatisfiable() {
        return Json.text(tree, "whenUnsatisfiable");
    }

    public String nodeAffinityPolicy() {
        return Json.text(tree, "nodeAffinityPolicy");
    }

    public String nodeTaintsPolicy() {
        return Json.text(tree, "nodeTaintsPolicy");
    }

    public @Nullable LabelSelector labelSelector() {
        return ViewFields.selector(tree.path("labelSelector"));
    }

    public List<String> matchLabelKeys() {
        return ViewFields.list(tree.path("matchLabelKeys"), JsonNode::asText);
    }
}
