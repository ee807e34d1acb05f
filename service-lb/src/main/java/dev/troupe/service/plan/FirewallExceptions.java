package dev.troupe.service.plan;

import java.util.List;

/**
 * Troupe's packets that other firewalls of the same machine must accept. An accept in Troupe's own table is not enough:
 * a packet that any table drops is lost.
 *
 * @param rules for the accepted packets
 * @param trusted what firewalld's zone {@code trusted} needs for that, as {@code interface=tr-1a2b3c}
 * @param mark a word that identifies rules about these packets in any firewall
 */
public record FirewallExceptions(List<Rule> rules, String trusted, String mark) {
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

    /** All packets that arrive on a device, and the replies to them. */
    public static FirewallExceptions from(String device) {
        return new FirewallExceptions(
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
     * @param pods the range of all nodes' pods, in CIDR notation
     * @param dnsAddress at which the node serves DNS
     */
    public static FirewallExceptions ofPods(String bridge, String pods, String dnsAddress) {
        return new FirewallExceptions(
                List.of(
                        new Rule(FORWARD, "-s " + pods, "ip saddr " + pods),
                        new Rule(FORWARD, "-d " + pods, "ip daddr " + pods),
                        new Rule("INPUT", "-i " + bridge, "iifname \"" + bridge + "\""),
                        new Rule(
                                "INPUT",
                                "-s " + pods + " -d " + dnsAddress,
                                "ip saddr " + pods + " ip daddr " + dnsAddress)),
                "source=" + pods,
                pods);
    }
}
