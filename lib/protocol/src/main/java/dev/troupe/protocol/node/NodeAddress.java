package dev.troupe.protocol.node;

import dev.troupe.api.ApiException;
import dev.troupe.api.view.NodeStatusView;
import dev.troupe.api.view.NodeView;
import java.util.List;

/** The address of a node's endpoint, from its Node object. */
public record NodeAddress(String host, int port) {
    /** A kubelet's port, for nodes that specify none. */
    static final int DEFAULT_PORT = 10_250;

    /** @throws ApiException 500 if the node has no internal address */
    public static NodeAddress of(NodeView node) {
        NodeStatusView status = node.status();
        if (status.internalIPs().isEmpty()) {
            String message = "no preferred addresses found; known addresses: " + status.addresses();
            throw new ApiException(500, "", message, "", "", "", List.of(), 0);
        }
        int port = status.kubeletPort();
        return new NodeAddress(status.internalIP(), port == 0 ? DEFAULT_PORT : port);
    }
}
