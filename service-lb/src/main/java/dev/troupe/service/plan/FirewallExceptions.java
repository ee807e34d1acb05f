package dev.troupe.service.plan;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;
import dev.troupe.protocol.network.PeerMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Troupe's packets that other firewalls of the same machine must accept. An accept in Troupe's own table is not enough:
 * a packet that any table drops is lost.
 *
 * @param family the IP family of the packets
 * @param rules the rules that accept the packets
 * @param former rules of older versions, which accept too much
 * @param trusted what firewalld's zone {@code trusted} needs for that, as {@code interface=tr-1a2b3c}
 * @param mark a word that identifies rules about these packets in any firewall
 */
public record FirewallExceptions(IpFamily family, List<Rule> rules, List<Rule> former, String trusted, String mark) {
    /** The chain of iptables for packets that pass the machine. */
    public static final String FORWARD = "FORWARD";

    /** The bit in the mark of a connection that has arrived for a cluster IP. */
    static final String TO_CLUSTER_IP = "0x2000";

    /** The jumps to the chains in which users of Docker and of ufw have their own rules. */
    private static final Pattern USERS_RULES =
            Pattern.compile("-A FORWARD -j (DOCKER-USER|ufw6?-(before|after)-forward)");

    public FirewallExceptions {
        rules = List.copyOf(rules);
        former = List.copyOf(former);
    }

    /**
     * One rule that accepts.
     *
     * @param chain {@code FORWARD} or {@code INPUT}
     * @param iptables its matches as iptables takes them
     * @param nft the same for nft
     */
    public record Rule(String chain, String iptables, String nft) {
        private Rule from(String device) {
            return and("-i " + device, "iifname \"" + device + "\"");
        }

        private Rule and(String moreIptables, String moreNft) {
            return new Rule(chain, iptables + " " + moreIptables, nft + " " + moreNft);
        }
    }

    /** All IPv4 packets that arrive on a device, and the replies to them. */
    public static FirewallExceptions from(String device) {
        return new FirewallExceptions(
                IpFamily.V4,
                List.of(
                        new Rule(FORWARD, "-i " + device, "iifname \"" + device + "\""),
                        new Rule(
                                FORWARD,
                                "-o " + device + " -m conntrack --ctstate RELATED,ESTABLISHED",
                                "oifname \"" + device + "\" ct state established,related")),
                List.of(),
                "interface=" + device,
                '"' + device + '"');
    }

    /**
     * Packets from and to pods, and requests to the node, which serves the cluster's DNS to its own pods and to those
     * of a node whose JVM is away. They may arrive on any device, as the network of a plugin needs it.
     *
     * @param bridge the device that connects this node's pods
     * @param pods the range of all nodes' pods in one family, in CIDR notation
     * @param dnsAddress at which the node serves DNS; it may be of the other family
     */
    public static FirewallExceptions ofPods(String bridge, String pods, String dnsAddress) {
        IpNetwork range = IpNetwork.parse(pods);
        IpFamily family = IpFamily.of(range);
        NftFamily nft = NftFamily.of(family);
        List<Rule> rules = new ArrayList<>(List.of(
                new Rule(FORWARD, "-s " + range, nft.fill("$ip saddr %s", range)),
                new Rule(FORWARD, "-d " + range, nft.fill("$ip daddr %s", range)),
                new Rule("INPUT", "-i " + bridge, "iifname \"" + bridge + "\"")));
        if (IpAddress.read(dnsAddress).filter(family.everything()::contains).isPresent()) {
            rules.add(new Rule(
                    "INPUT",
                    "-s " + range + " -d " + dnsAddress,
                    nft.fill("$ip saddr %s $ip daddr %s", range, dnsAddress)));
        }
        return new FirewallExceptions(family, rules, List.of(), "source=" + range, range.toString());
    }

    /**
     * As {@link #ofPods}, for Troupe's own network. Of the packets from other devices than its two, only replies pass,
     * and those for ports that Services and pods publish. Other nodes may probe this machine through the overlay.
     *
     * @param overlay the device that leads to the pods of other nodes
     */
    public static FirewallExceptions ofOverlay(String bridge, String overlay, String pods, String dnsAddress) {
        FirewallExceptions wide = ofPods(bridge, pods, dnsAddress);
        List<Rule> rules = new ArrayList<>();
        for (Rule rule : wide.rules) {
            if (rule.chain().equals(FORWARD)) {
                rules.addAll(List.of(rule.from(bridge), rule.from(overlay)));
            } else {
                rules.add(rule.iptables().startsWith("-i ") ? rule : rule.from(overlay));
            }
        }
        rules.add(new Rule("INPUT", "-s " + wide.mark, NftFamily.of(wide.family).fill("$ip saddr %s", wide.mark))
                .from(overlay)
                .and("-p tcp --dport " + PeerMachine.CLOSED_PORT, "tcp dport " + PeerMachine.CLOSED_PORT));
        Rule toPods =
                new Rule(FORWARD, "-d " + wide.mark, NftFamily.of(wide.family).fill("$ip daddr %s", wide.mark));
        rules.add(toPods.and("-m conntrack --ctstate RELATED,ESTABLISHED", "ct state established,related"));
        rules.add(toPods.and(
                "-m conntrack --ctstate DNAT -m connmark ! --mark %1$s/%1$s".formatted(TO_CLUSTER_IP),
                "ct status dnat ct mark and " + TO_CLUSTER_IP + " == 0"));
        List<Rule> former =
                wide.rules.stream().filter(rule -> !rules.contains(rule)).toList();
        return new FirewallExceptions(wide.family, rules, former, wide.trusted, wide.mark);
    }

    /**
     * The rules that must come before the exceptions in the chain {@code FORWARD}. These cannot simply be the last: many
     * chains end with a rule that rejects everything.
     *
     * @param listing the output of {@code iptables -S FORWARD}
     */
    public static List<String> preceding(String listing) {
        List<String> rules =
                listing.lines().filter(line -> line.startsWith("-A ")).toList();
        return rules.reversed().stream()
                .dropWhile(USERS_RULES.asMatchPredicate().negate())
                .toList()
                .reversed();
    }

    /** The name of iptables for this family. */
    public String iptables() {
        return NftFamily.of(family).ip() + "tables";
    }
}
