package dev.troupe.cli.local;

import dev.troupe.cli.local.ClusterState.NodeState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** A host in a local cluster's network: it can drop packets from selected other hosts, in one direction. */
public final class LocalHost {
    private final ClusterState cluster;
    private final NodeState host;
    private final LocalNetworkBridge bridge;

    LocalHost(ClusterState cluster, NodeState host) {
        this.cluster = cluster;
        this.host = host;
        this.bridge = new LocalNetworkBridge(cluster);
    }

    /**
     * Drops everything that these hosts send to this one, and nothing that it sends to them. Replaces the previous
     * selection.
     *
     * @param senders names of hosts
     */
    public void loseFrom(Collection<String> senders) {
        List<String> macs = senders.stream()
                .map(cluster::host)
                .map(sender -> Command.run(inside(sender, "cat", "/sys/class/net/eth0/address"))
                        .strip())
                .toList();
        filter(PacketDropRules.rules(macs));
    }

    /** Drops nothing any more. */
    public void hear() {
        filter(PacketDropRules.NOTHING);
    }

    /** Whether this machine's kernel can delay packets. Tries it in a network namespace of its own. */
    public static boolean canDelay() {
        return Command.attempt(
                        List.of("unshare", "--net", "tc", "qdisc", "add", "dev", "lo", "root", "netem", "delay", "1ms"))
                .ok();
    }

    /**
     * Delays every packet that this host sends; 0 ends that.
     *
     * @throws IllegalStateException if this machine's kernel has no network emulator (netem)
     */
    public void delay(long millis) {
        if (millis > 0) {
            Command.run(inside(host, "tc", "qdisc", "replace", "dev", "eth0", "root", "netem", "delay", millis + "ms"));
        } else {
            // Fails if nothing is delayed.
            Command.attempt(inside(host, "tc", "qdisc", "del", "dev", "eth0", "root"));
        }
    }

    private void filter(String rules) {
        Command.runWithInput(inside(host, "nft", "-f", "-"), rules);
    }

    private List<String> inside(NodeState where, String... command) {
        List<String> line = new ArrayList<>(List.of("ip", "netns", "exec", bridge.namespace(where)));
        line.addAll(List.of(command));
        return line;
    }
}
