package dev.troupe.cli.local;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.IpRanges;
import java.util.List;

/**
 * The networks between the hosts of a local cluster. There is always an IPv4 one, through which images are pulled. A cluster that
 * is made with IPv6 ranges has an IPv6 one too, in which the hosts have the same numbers.
 *
 * @param subnets the one that the nodes use between them first: that of the family of the primary range of Services
 */
record Underlay(List<IpNetwork> subnets) {
    private static final IpAddress UNIQUE_LOCAL = IpAddress.parse("fd74:726f:7570::");
    private static final int V6_PREFIX = 64;

    /** @param subnet the IPv4 one; its second and third byte also tell the IPv6 one from those of other clusters */
    static Underlay of(String subnet, LocalNetwork network) {
        IpNetwork v4 = IpNetwork.parseV4(subnet);
        long high = UNIQUE_LOCAL.high() | (v4.base().low() >> Byte.SIZE & Character.MAX_VALUE);
        IpNetwork v6 = new IpNetwork(new IpAddress(false, high, 0), V6_PREFIX);
        List<IpFamily> families = IpRanges.parse(network.serviceCidr()).families();
        if (families.getFirst() == IpFamily.V6) {
            return new Underlay(List.of(v6, v4));
        }
        return new Underlay(families.size() > 1 ? List.of(v4, v6) : List.of(v4));
    }

    /** The network that the nodes use between them. */
    String own() {
        return subnets.getFirst().toString();
    }

    /** All addresses of the node with this number, that in {@link #own} first. */
    List<String> addresses(int number) {
        return subnets.stream()
                .map(subnet -> LocalNetworkBridge.nodeAddress(subnet.toString(), number))
                .toList();
    }
}
