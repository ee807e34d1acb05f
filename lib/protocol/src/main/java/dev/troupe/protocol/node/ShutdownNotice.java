package dev.troupe.protocol.node;

import dev.troupe.api.view.NodeView;

/** How a Node says that its machine shuts down. */
public final class ShutdownNotice {
    /** The message of the condition Ready, as a kubelet's. */
    public static final String MESSAGE = "node is shutting down";

    /** The message of the conditions of a node that was stopped in order, until it returns or is lost. */
    public static final String STOPPED = "Troupe was stopped on this node, and is expected to return.";

    private ShutdownNotice() {}

    public static boolean isOn(NodeView node) {
        return node.status().condition("Ready").message().equals(MESSAGE);
    }
}
