package dev.troupe.service.plan;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;
import java.util.ArrayList;
import java.util.List;

/**
 * Troupe's packets that other firewalls of the same machine must accept. An accept in Troupe's own table is not enough:
 * a packet that any table drops is lost.
 *
 * @param family of the packets
 * @param rules for the accepted packets
 * @param trusted what firewalld's zone {@code trusted} needs for that, as {@code interface=tr-1a2b3c}
 * @param mark a word that identifies rules about these packets in any firewall
 */
public record FirewallExceptions(IpFamily family, List<Rule> rules, String trusted, String mark) {
    private static final String FORWARD = "FORWARD";

    public FirewallExceptions {
        rules = List.copyOf(rules);
    }

    /**
     * One rule that accepts.
     *
     * @param chain {@code FORWARD} or {@code INPUT}
     * @param iptables its matches as iptables takes them
     * @param nft the same for nft
     */
    public record Rule(String chain, String iptables, String nft) {}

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
                "interface=" + device,
                '"' + device + '"');
    }

    /**
     * Packets from and to pods, and requests to the node, which serves the cluster's DNS to its own pods and to those
     * of a node whose JVM is away.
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
        return new FirewallExceptions(family, rules, "source=" + range, range.toString());
    }

    /** The name of iptables for this family. */
    public String iptables() {
        return NftFamily.of(family).ip() + "tables";
    }
}
