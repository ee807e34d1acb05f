package dev.troupe.vxlan.plan;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.vxlan.plan.ForwardingTable.Entry;
import java.util.stream.Collectors;

/**
 * Restricts who may send frames into the overlay, as scripts in nft's language; each is one transaction. VXLAN itself
 * has no authentication: anyone who reaches the UDP port could send packets to pods, bypassing all firewalls, in the
 * name of any pod. The rule covers Troupe's virtual network only, because others may share the port.
 *
 * <p>Masquerading gives a pod's datagram the address of its node, which is a member. So a node does not forward such
 * datagrams of its pods out of the pod network.
 *
 * <p>The MTU of pods follows the device between nodes, and the way out may be narrower, as through a VPN. So a further
 * rule limits the TCP segments that pods ask for to what their route takes.
 */
public final class OverlayGuard {
    private static final String NAME = "troupe_overlay";
    private static final String BOTH_FAMILIES = "inet";

    private OverlayGuard() {}

    /** Accepts frames from the nodes in the table, and drops those of others. */
    public static String of(Vtep vtep, ForwardingTable table) {
        String members = table.entries().stream()
                .map(Entry::destination)
                .map(IpAddress::parse)
                .sorted()
                .map(IpAddress::toString)
                .collect(Collectors.joining(", "));
        IpFamily family = vtep.underlayFamily();
        // The VNI follows 8 bytes of UDP's header and 4 of VXLAN's.
        return remove(word(family))
                + forwarding(vtep)
                + """
                table %5$s %1$s {
                  set nodes {
                    type %6$s
                %2$s  }
                  chain received {
                    type filter hook input priority -300; policy accept;
                    udp dport %3$d @th,96,24 %4$d %5$s saddr != @nodes counter drop
                  }
                }
                """.formatted(
                                NAME,
                                members.isEmpty() ? "" : "    elements = { " + members + " }\n",
                                vtep.udpPort(),
                                vtep.vni(),
                                word(family),
                                family == IpFamily.V4 ? "ipv4_addr" : "ipv6_addr");
    }

    private static String forwarding(Vtep vtep) {
        return remove(BOTH_FAMILIES)
                + """
                table %1$s %2$s {
                  chain segments {
                    type filter hook forward priority mangle; policy accept;
                    tcp flags and syn != 0 iifname { %3$s } oifname != { %3$s } tcp option maxseg size set rt mtu
                  }
                  chain from_pods {
                    type filter hook forward priority -300; policy accept;
                    udp dport %4$d @th,96,24 %5$d iifname { %3$s } oifname != { %3$s } counter drop
                  }
                }
                """.formatted(
                                BOTH_FAMILIES,
                                NAME,
                                '"' + PodNetwork.BRIDGE + "\", \"" + vtep.device() + '"',
                                vtep.udpPort(),
                                vtep.vni());
    }

    /** Deletes the rules; harmless if there are none. */
    public static String remove() {
        return remove(word(IpFamily.V4)) + remove(word(IpFamily.V6)) + remove(BOTH_FAMILIES);
    }

    private static String remove(String family) {
        return "table %1$s %2$s {\n}\ndelete table %1$s %2$s\n".formatted(family, NAME);
    }

    private static String word(IpFamily family) {
        return family == IpFamily.V4 ? "ip" : "ip6";
    }
}
