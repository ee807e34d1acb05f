package dev.troupe.service.plan;

import dev.troupe.api.IpNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Scripts in nft's language for the node's table. Each is one transaction. */
public final class NftablesScript {
    /** The table; these scripts change nothing outside it. */
    public static final String NAME = "troupe";

    /** Fails if the table does not exist; changes nothing. */
    public static final String PROBE = "list chain ip " + NAME + " services\n";

    private static final String ANYWHERE = "host_ports";
    private static final String AT_ADDRESS = "host_ports_of_address";
    private static final String HAIRPINS = "hairpins";

    private NftablesScript() {}

    /** Creates the table, or makes an older one equal to it. */
    public static String full(MasqueradeConfig policy, HostPortMap ports) {
        return """
            table ip %1$s {
            }
            delete table ip %1$s
            table ip %1$s {
            %2$s
              chain services {
                ip daddr . ip protocol . th dport vmap @%3$s
                ip daddr != 127.0.0.0/8 fib daddr type local ip protocol . th dport vmap @%4$s
              }
              chain martians {
                type filter hook prerouting priority raw; policy accept;
                iifname != "lo" ip daddr 127.0.0.0/8 drop
                iifname != "lo" ip saddr 127.0.0.0/8 drop
              }
              chain to_pods {
                dnat ip to ip daddr . ip protocol . th dport map @%5$s
                dnat ip to ip protocol . th dport map @%6$s
              }
              chain prerouting {
                type nat hook prerouting priority dstnat; policy accept;
                jump services
                fib daddr type local goto to_pods
              }
              chain output {
                type nat hook output priority -100; policy accept;
                jump services
                fib daddr type local goto to_pods
              }
              chain postrouting {
                type nat hook postrouting priority srcnat; policy accept;
                meta mark and %7$s != 0 masquerade
                ct status dnat %8$s masquerade
                oifname != "lo" ip saddr 127.0.0.0/8 masquerade
                ip saddr %12$s ip daddr != { %9$s } masquerade
              }
              chain refusal {
                meta l4proto tcp reject with tcp reset
                reject
              }
              chain received {
                type filter hook input priority filter; policy accept;
                ct state new ip daddr @%10$s meta l4proto { tcp, udp, sctp } goto refusal
              }
            %11$s}
            """.formatted(
                        NAME,
                        declarations(policy, ports),
                        ServiceTable.ADDRESSES,
                        ServiceTable.NODE_PORTS,
                        AT_ADDRESS,
                        ANYWHERE,
                        ServiceTable.MARK,
                        shortWays(policy),
                        networks(policy),
                        ServiceTable.BALANCERS,
                        refusals(policy),
                        policy.podSubnet());
    }

    /** Translated packets whose replies would bypass the rules if they kept their source address. */
    private static String shortWays(MasqueradeConfig policy) {
        return policy.bridgeShown()
                ? "ip saddr . ip daddr @" + HAIRPINS
                : "ip saddr %1$s ip daddr %1$s".formatted(policy.podSubnet());
    }

    /** A pod that has reached itself: no rule can compare a packet's two addresses, so each pair is an element. */
    private static String hairpins(MasqueradeConfig policy) {
        if (!policy.bridgeShown()) {
            return "";
        }
        IpNetwork pods = policy.podSubnet();
        String pairs = LongStream.range(0, pods.size())
                .mapToObj(pods::address)
                .map(address -> address + " . " + address)
                .collect(Collectors.joining(", "));
        return """
              set %s {
                type ipv4_addr . ipv4_addr
                elements = { %s }
              }
            """.formatted(HAIRPINS, pairs).indent(2);
    }

    /** The maps and sets that the chains use. */
    private static String declarations(MasqueradeConfig policy, HostPortMap ports) {
        return """
              map %1$s {
                type inet_proto . inet_service : ipv4_addr . inet_service
            %2$s  }
              map %3$s {
                type ipv4_addr . inet_proto . inet_service : ipv4_addr . inet_service
            %4$s  }
              map %5$s {
                type ipv4_addr . inet_proto . inet_service : verdict
              }
              map %6$s {
                type inet_proto . inet_service : verdict
              }
            %7$s  set %8$s {
                type ipv4_addr
              }
              set %9$s {
                type ipv4_addr
                flags interval
                elements = { %10$s }
              }
              set %12$s {
                type ipv4_addr
                flags interval
                elements = { %13$s }
              }
            %11$s\
            """.formatted(
                        ANYWHERE,
                        declared(ports.anywhere()),
                        AT_ADDRESS,
                        declared(ports.atAddress()),
                        ServiceTable.ADDRESSES,
                        ServiceTable.NODE_PORTS,
                        backends(),
                        ServiceTable.BALANCERS,
                        ServiceTable.POD_NETWORKS,
                        joined(podNetworks(policy)),
                        hairpins(policy),
                        ServiceTable.OWN_PODS,
                        policy.podSubnet());
    }

    /** The backend for each number, by a packet's destination: one map for each protocol, as the type requires. */
    private static String backends() {
        StringBuilder maps = new StringBuilder();
        for (String protocol : ServiceTable.PROTOCOLS) {
            maps.append("""
                  map %1$s_%3$s {
                    typeof ip daddr . %3$s dport . numgen random mod 65536 : ip daddr . %3$s dport
                  }
                  map %2$s_%3$s {
                    typeof %3$s dport . numgen random mod 65536 : ip daddr . %3$s dport
                  }
                """.formatted(ServiceTable.BACKENDS, ServiceTable.NODE_BACKENDS, protocol)
                    .indent(2));
        }
        return maps.toString();
    }

    /** The script that turns the maps of one into those of the other; empty if they are equal. */
    public static String delta(HostPortMap from, HostPortMap to) {
        List<String> lines = new ArrayList<>();
        delta(ANYWHERE, from.anywhere(), to.anywhere(), lines);
        delta(AT_ADDRESS, from.atAddress(), to.atAddress(), lines);
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    /** Deletes the table; harmless if there is none. */
    public static String remove() {
        return "table ip " + NAME + " {\n}\ndelete table ip " + NAME + "\n";
    }

    private static void delta(
            String map, SortedMap<String, String> from, SortedMap<String, String> to, List<String> lines) {
        List<String> gone = elements(from, to);
        List<String> fresh = elements(to, from);
        if (!gone.isEmpty()) {
            lines.add("delete element ip " + NAME + " " + map + " { " + String.join(", ", gone) + " }");
        }
        if (!fresh.isEmpty()) {
            lines.add("add element ip " + NAME + " " + map + " { " + String.join(", ", fresh) + " }");
        }
    }

    /** The elements of {@code some} that {@code others} lacks. */
    private static List<String> elements(SortedMap<String, String> some, SortedMap<String, String> others) {
        return some.entrySet().stream()
                .filter(entry -> !entry.getValue().equals(others.get(entry.getKey())))
                .map(NftablesScript::element)
                .toList();
    }

    private static String declared(SortedMap<String, String> elements) {
        if (elements.isEmpty()) {
            return "";
        }
        return elements.entrySet().stream()
                .map(NftablesScript::element)
                .collect(Collectors.joining(", ", "    elements = { ", " }\n"));
    }

    private static String element(Map.Entry<String, String> entry) {
        return entry.getKey() + " : " + entry.getValue();
    }

    /** Connections to cluster IPs that are unused or have no backends are rejected at once. */
    private static String refusals(MasqueradeConfig policy) {
        if (policy.serviceNetwork() == null) {
            return "";
        }
        return """
              chain forward {
                type filter hook forward priority filter; policy accept;
                ct state new ip daddr %1$s goto refusal
              }
              chain sent {
                type filter hook output priority filter; policy accept;
                ct state new ip daddr %1$s fib daddr type != local goto refusal
              }
            """.formatted(policy.serviceNetwork());
    }

    private static String joined(List<IpNetwork> networks) {
        return networks.stream().map(IpNetwork::toString).collect(Collectors.joining(", "));
    }

    private static List<IpNetwork> podNetworks(MasqueradeConfig policy) {
        return policy.podNetworks().isEmpty() ? List.of(policy.podSubnet()) : policy.podNetworks();
    }

    private static String networks(MasqueradeConfig policy) {
        // Multicast packets must keep their source address too.
        return joined(podNetworks(policy)) + ", 224.0.0.0/4";
    }
}
