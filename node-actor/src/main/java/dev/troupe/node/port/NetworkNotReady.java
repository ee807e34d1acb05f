package dev.troupe.node.port;

import dev.troupe.api.view.NodeView;

/** A pod must wait because the runtime has no network for it. The message is a kubelet's. */
public final class NetworkNotReady extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NetworkNotReady(RuntimeStatus.Condition network) {
        super("network is not ready: " + describe(network));
    }

    /** As in the condition Ready of the Node. */
    public static String describe(RuntimeStatus.Condition network) {
        return NodeView.NO_NETWORK + ": NetworkReady=false reason:" + network.reason() + " message:"
                + network.message();
    }
}
