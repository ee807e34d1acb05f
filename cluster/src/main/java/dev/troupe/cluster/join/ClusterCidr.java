package dev.troupe.cluster.join;

import dev.troupe.api.IpNetwork;
import java.util.OptionalInt;

/**
 * The addresses of all pods, and each node's part of them. The node with the number 1 has the first.
 *
 * @param network of IPv4, with a prefix from 8 to {@code nodePrefix}
 * @param nodePrefix the prefix length of each node's part, from 16 to 28; kube-controller-manager's node CIDR mask size
 */
public record ClusterCidr(IpNetwork network, int nodePrefix) {
    /** The default for each node's part. */
    public static final int USUAL_NODE_PREFIX = 24;

    private static final int SHORTEST_PREFIX = 8;
    private static final int SHORTEST_NODE_PREFIX = 16;
    private static final int LONGEST_NODE_PREFIX = 28;

    public ClusterCidr {
        int prefix = network.prefixLength();
        if (nodePrefix < SHORTEST_NODE_PREFIX || nodePrefix > LONGEST_NODE_PREFIX) {
            throw new IllegalArgumentException("a node's part of the range of pods must be between /"
                    + SHORTEST_NODE_PREFIX + " and /" + LONGEST_NODE_PREFIX + ", not /" + nodePrefix);
        }
        if (prefix < SHORTEST_PREFIX || prefix > nodePrefix) {
            throw new IllegalArgumentException("the range of pods must be between /" + SHORTEST_PREFIX + " and /"
                    + nodePrefix + ", since each node takes a /" + nodePrefix + " of it; not /" + prefix);
        }
    }

    /** @throws IllegalArgumentException if the text is not an IPv4 range in CIDR notation or has an unusable size */
    public static ClusterCidr parse(String cidr, int nodePrefix) {
        return new ClusterCidr(IpNetwork.parseV4(cidr), nodePrefix);
    }

    /** How many nodes have a subnet in it. */
    public int nodes() {
        return 1 << nodePrefix - network.prefixLength();
    }

    /** The subnet of the node with this number, from 1. */
    public IpNetwork subnet(int number) {
        if (number < 1 || number > nodes()) {
            throw new IllegalArgumentException("there is no node " + number + " in " + this);
        }
        return new IpNetwork(network.address((number - 1) * sizeOfPart()), nodePrefix);
    }

    private long sizeOfPart() {
        return network.size() / nodes();
    }

    /** The number of the node whose subnet contains all of these addresses; empty if there is none. */
    OptionalInt numberOf(IpNetwork addresses) {
        return network.contains(addresses) && addresses.prefixLength() >= nodePrefix
                ? OptionalInt.of((int) ((addresses.base().low() - network.base().low()) / sizeOfPart()) + 1)
                : OptionalInt.empty();
    }

    /** The number of the node with this subnet. */
    int number(String subnet) {
        IpNetwork part = IpNetwork.parse(subnet);
        return numberOf(part).stream()
                .filter(number -> subnet(number).equals(part))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(subnet + " is no node's subnet in " + this));
    }

    @Override
    public String toString() {
        return network.toString();
    }
}
