package dev.troupe.cluster.nodelifecycle;

import dev.troupe.api.IpAddress;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.cluster.failover.MachineProbes;
import dev.troupe.cluster.lease.LeaseSettings;
import dev.troupe.cluster.lease.WorkerHeartbeats;
import dev.troupe.cluster.nodelifecycle.plan.NodeReachability;
import dev.troupe.protocol.feed.ChangeFeed;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The reachability of workers. With a replicated journal a silent worker's machine is asked, as that of a control node is:
 * without a reply it is lost after 1.5 s, a paused agent gets 5 s, and one that restarts a minute.
 */
final class WorkerReachability {
    private final WorkerHeartbeats heartbeats;
    private final LeaseSettings settings;
    private final MachineProbes probes;
    private final BooleanSupplier probing;
    private final Function<String, Optional<InetSocketAddress>> agents;

    /** The nodes whose machines are being asked. */
    private final Map<String, InetSocketAddress> asked = new HashMap<>();

    /** @param agents finds the port of a node's agent */
    WorkerReachability(
            WorkerHeartbeats heartbeats,
            LeaseSettings settings,
            MachineProbes probes,
            BooleanSupplier probing,
            Function<String, Optional<InetSocketAddress>> agents) {
        this.heartbeats = heartbeats;
        this.settings = settings;
        this.probes = probes;
        this.probing = probing;
        this.agents = agents;
    }

    /** The port of a node's agent, by its Node object. */
    static Optional<InetSocketAddress> agent(ChangeFeed feed, String node) {
        return feed.find(ResourceKey.clusterScoped(Resources.NODES, node))
                .map(found -> found.asNode().status())
                .filter(status -> status.kubeletPort() > 0 && status.kubeletPort() <= Character.MAX_VALUE)
                .flatMap(status -> IpAddress.read(status.internalIP())
                        .map(address -> new InetSocketAddress(address.toInetAddress(), status.kubeletPort())));
    }

    /** When the first of several nodes is lost, the others of the same outage have been silent for longer than this. */
    Duration suspiciousSilence() {
        return probing.getAsBoolean()
                ? probes.firstProbe()
                : settings.workerPatience().dividedBy(2);
    }

    /** Empty for a node without worker heartbeats. */
    Optional<NodeReachability> of(String node) {
        boolean silent = probing.getAsBoolean()
                && heartbeats
                        .silence(node)
                        .filter(time -> time.compareTo(probes.firstProbe()) >= 0)
                        .isPresent();
        if (!silent) {
            Optional.ofNullable(asked.remove(node)).ifPresent(probes::heard);
        }
        InetSocketAddress agent =
                silent ? asked.computeIfAbsent(node, _ -> agents.apply(node).orElse(null)) : null;
        if (agent == null) {
            return heartbeats.presence(node, settings.workerPatience(), settings.restartGrace());
        }
        MachineProbes.Reply reply = probes.ask(agent);
        Duration patience = probes.patience(reply == MachineProbes.Reply.NONE);
        if (!settings.hasUsualPatience() && settings.workerPatience().compareTo(patience) > 0) {
            patience = settings.workerPatience();
        }
        return heartbeats
                .presence(node, patience, settings.restartGrace())
                .map(found ->
                        found == NodeReachability.LOST && probes.isRestarting(agent) ? NodeReachability.AWAY : found);
    }
}
