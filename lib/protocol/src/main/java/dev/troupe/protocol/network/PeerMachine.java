package dev.troupe.protocol.network;

import dev.troupe.api.IpAddress;

/**
 * The machine of another node.
 *
 * @param node the node's name
 * @param address the address of the machine in the nodes' network
 * @param overlayAddress its own address in the pod network
 */
public record PeerMachine(String node, IpAddress address, IpAddress overlayAddress) {
    /** The TCP port at which nodes ask whether a machine's kernel answers in the pod network. */
    public static final int CLOSED_PORT = 9;
}
