package dev.troupe.dns;

import dev.troupe.dns.plan.ServerBlocks;
import dev.troupe.service.adapter.PortHolders;
import dev.troupe.service.adapter.PortHolders.Port;
import dev.troupe.service.adapter.PortHolders.Protocol;
import dev.troupe.service.adapter.TakenPorts;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Optional;

/**
 * How a node serves the cluster's DNS.
 *
 * @param domain the cluster's domain, such as {@code cluster.local}
 * @param address at which every node serves
 * @param resolvConf lists the servers for all other names
 * @param loopback whether the node reaches servers at the machine's loopback addresses
 * @param hostNetwork the namespace in which a {@link HostResolverRelay} reaches them; empty if the node has none
 */
public record DnsSettings(
        String domain, String address, Path resolvConf, boolean loopback, Optional<Path> hostNetwork) {
    private static final int PORT = 53;

    public ServerBlocks.Site site() {
        return new ServerBlocks.Site(domain, address);
    }

    public DnsServer serve(ClusterDns dns, TakenPorts taken) {
        return dns.serve(InetAddress.ofLiteral(address), PORT, resolvConf, loopback, taken);
    }

    /** The number of servers that have the UDP port in this network namespace. */
    public int servers() {
        return PortHolders.count(new Port(Protocol.UDP, address, PORT));
    }
}
