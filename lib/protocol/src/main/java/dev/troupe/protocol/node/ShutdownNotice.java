package dev.troupe.protocol.node;

import dev.troupe.api.view.NodeView;

/** How a Node says that its machine shuts down. */
public final class ShutdownNotice {
    /** The message of the condition Ready, as a kubelet's. */
    public static final String MESSAGE = "node is shutting down";

    private ShutdownNotice() {}

    public static boolean isOn(NodeView node) {
        return node.status().condition("Ready").message().equals(MESSAGE);
    }
}
