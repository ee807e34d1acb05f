package dev.troupe.vxlan.plan;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * How packets reach other nodes' pods: a route for each subnet, the hardware address of its gateway, and the machine to
 * which frames for that address are sent.
 */
public record ForwardingTable(Set<Route> routes, Set<Neighbour> neighbours, Set<Entry> entries) {
    public static final ForwardingTable EMPTY = new ForwardingTable(Set.of(), Set.of(), Set.of());

    private static final long LINK_LOCAL = 0xfe80L << 48;

    /**
     * @param subnet in CIDR notation
     * @param gateway the peer's VTEP; empty for none
     */
    public record Route(String subnet, String gateway) {}

    /**
     * @param address the peer's VTEP
     * @param mac its hardware address
     * @param permanent false for an entry that the kernel has learnt and may delete
     */
    public record Neighbour(String address, String mac, boolean permanent) {}

    /**
     * @param mac of the peer's VTEP
     * @param destination the peer's address on the underlay
     */
    public record Entry(String mac, String destination) {}

    public ForwardingTable {
        routes = Set.copyOf(routes);
        neighbours = Set.copyOf(neighbours);
        entries = Set.copyOf(entries);
    }

    /** With a route for the node's own packets to a range that exists on no device, such as the cluster IPs. */
    public ForwardingTable withWayTo(String range) {
        Set<Route> more = new HashSet<>(routes);
        more.add(new Route(range, ""));
        return new ForwardingTable(more, neighbours, entries);
    }

    /** The table for these peers. */
    public static ForwardingTable of(List<Peer> peers) {
        Set<Route> routes = new HashSet<>();
        Set<Neighbour> neighbours = new HashSet<>();
        Set<Entry> entries = new HashSet<>();
        for (Peer peer : peers) {
            for (IpNetwork subnet : peer.subnets().networks()) {
                String gateway = gateway(subnet, peer.mac()).toString();
                routes.add(new Route(subnet.toString(), gateway));
                neighbours.add(new Neighbour(gateway, peer.mac(), true));
            }
            entries.add(new Entry(peer.mac(), peer.address()));
        }
        return new ForwardingTable(routes, neighbours, entries);
    }

    /**
     * A gateway only names a neighbour entry. For IPv6 it is link-local, because the kernel refuses any other one that a
     * route of the host covers.
     */
    private static IpAddress gateway(IpNetwork subnet, String mac) {
        return subnet.base().isV4() ? subnet.base() : new IpAddress(false, LINK_LOCAL, Ethernet.parse(mac));
    }
}
