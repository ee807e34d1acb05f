package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;

/** A Node object. */
public final class NodeView {
    /** The annotation of a node whose pod network is the user's plugin; its value is then {@code true}. */
    public static final String FOREIGN_NETWORK = "troupe.dev/foreign-network";

    /** How the message of the condition Ready begins while the runtime has no network. */
    public static final String NO_NETWORK = "container runtime network not ready";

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

    public boolean hasForeignNetwork() {
        return metadata().annotation(FOREIGN_NETWORK).equals("true");
    }

    /** Returns whether it is not Ready only because the user has not installed a network plugin yet. */
    public boolean awaitsNetworkPlugin() {
        ConditionView ready = status().condition("Ready");
        return hasForeignNetwork() && ready.isFalse() && ready.message().startsWith(NO_NETWORK);
    }

    /** Returns whether its agent works: it is Ready, or {@link #awaitsNetworkPlugin}. */
    public boolean isWorking() {
        return status().isReady() || awaitsNetworkPlugin();
    }

    public NodeSpecView spec() {
        return new NodeSpecView(tree.path("spec"));
    }

    public NodeStatusView status() {
        return new NodeStatusView(tree.path("status"));
    }
}
