package dev.troupe.vxlan.plan;

import dev.troupe.api.IpNetwork;
import dev.troupe.api.IpRanges;
import java.util.List;

/**
 * Another node, with what this one needs to send packets to its pods.
 *
 * @param node its name
 * @param subnets the subnets of its pods, in the families that both nodes use; see {@link Vtep#addressIn}
 * @param address where it receives VXLAN datagrams: its address on the underlay
 * @param mac the hardware address of its VTEP
 */
public record Peer(String node, IpRanges subnets, String address, String mac) {

    /** A peer of one family. */
    public Peer(String node, IpNetwork subnet, String address, String mac) {
        this(node, new IpRanges(List.of(subnet)), address, mac);
    }

    /** The subnet of the primary family. */
    public IpNetwork subnet() {
        return subnets.primary();
    }
}
