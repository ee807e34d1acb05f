package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;

/** A Node object. */
public final class NodeView {
    private final JsonNode tree;

    NodeView(JsonNode tree) {
        this.tree = tree;
    }

    public static NodeView of(JsonNode node) {
        return new NodeView(node);
    }

    public ObjectMetaView metadata() {
        return new ObjectMetaView(tree.path("metadata"));
    }

    public NodeSpecView spec() {
        return new NodeSpecView(tree.path("spec"));
    }

    public NodeStatusView status() {
        return new NodeStatusView(tree.path("status"));
    }
}
