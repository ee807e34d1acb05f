package dev.troupe.cluster.nodelifecycle;

import dev.troupe.cluster.failover.Failover;
import dev.troupe.cluster.failover.MachineProbes;
import dev.troupe.cluster.lease.Electorate;
import dev.troupe.cluster.lease.LeaseSettings;
import dev.troupe.cluster.lease.NodeLeaseVoter;
import dev.troupe.cluster.lease.WorkerHeartbeats;
import dev.troupe.cluster.membership.MemberVersions;
import dev.troupe.cluster.nodelifecycle.plan.NodeReachability;
import dev.troupe.cluster.nodelifecycle.plan.NodeSummary;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.node.NodeLease;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.Cluster;
import org.jspecify.annotations.Nullable;

/**
 * Computes the reachability of members from the cluster's membership, and of workers from their heartbeats. Fences
 * nodes through the voters on all control nodes.
 */
final class ClusterNodeMonitor implements NodeMonitor {
    /** The interval of the checks for missing heartbeats. */
    static final Duration LISTEN_EVERY = Duration.ofMillis(250);

    private static final String CONTROL_ROLE = "control";
    private static final Duration JOIN_GRACE = Duration.ofSeconds(15);

    /** A longer interval between two checks means that this JVM was suspended. */
    private static final Duration STOOD_STILL = LISTEN_EVERY.multipliedBy(4);

    private final Cluster cluster;
    private final NodeLease lease;
    private final WorkerHeartbeats workers;
    private final LeaseSettings settings;
    private final InstantSource clock;
    private final Electorate electorate;
    private final WorkerReachability workerReachability;
    private final MemberDepartures departures;
    private final Map<String, State> states = new HashMap<>();
    private final Map<String, Fencing> fencings = new HashMap<>();
    private Consumer<NodeLeaseVoter.Command> voters = command -> {};
    private @Nullable ActorRef<NodeLeaseVoter.Fenced> promises;
    private long listenedNanos = System.nanoTime();

    private record State(boolean acting, NodeReachability reachability, boolean fenced) {}

    ClusterNodeMonitor(
            Cluster cluster,
            NodeLease lease,
            WorkerHeartbeats workers,
            LeaseSettings settings,
            Failover failover,
            ChangeFeed feed,
            InstantSource clock) {
        this.electorate = failover;
        this.workerReachability = new WorkerReachability(
                workers,
                settings,
                failover.probes(),
                failover::isReplicated,
                node -> WorkerReachability.agent(feed, node),
                System::nanoTime);
        this.cluster = cluster;
        this.lease = lease;
        this.workers = workers;
        this.settings = settings;
        this.clock = clock;
        this.departures = new MemberDepartures(
                clock.instant(),
                JOIN_GRACE,
                settings.restartGrace(),
                address -> failover.probes().isRestarting(MachineProbes.socket(address)),
                workers);
    }

    /** @param promises receives the voters' answers */
    synchronized void voters(Set<ActorRef<NodeLeaseVoter.Command>> refs, ActorRef<NodeLeaseVoter.Fenced> promises) {
        this.voters = command -> refs.forEach(voter -> voter.tell(command));
        this.promises = promises;
    }

    synchronized void promised(NodeLeaseVoter.Fenced fenced) {
        Fencing fencing = fencings.get(fenced.node());
        if (fencing != null) {
            fencing.promised(fenced.registry(), Math.max(1, electorate.size(controlNodes())), System.nanoTime());
        }
    }

    synchronized void record(ClusterEvent.ClusterDomainEvent event) {
        if (event instanceof ClusterEvent.MemberRemoved removed) {
            departures.removed(removed.member(), removed.previousStatus(), clock.instant());
        } else if (event instanceof ClusterEvent.MemberUp up) {
            departures.present(up.member());
            MemberVersions.warnIfRetired(up.member());
        }
    }

    /** The nodes whose state has changed since the last call, also fenced nodes that have no Node object. */
    synchronized List<String> changed(Collection<NodeSummary> nodes) {
        noticePause();
        Set<String> known = HashSet.newHashSet(nodes.size());
        List<String> workerNames = new ArrayList<>();
        for (NodeSummary node : nodes) {
            if (node.managed()) {
                known.add(node.name());
                if (node.worker()) {
                    workerNames.add(node.name());
                }
            }
        }
        workerReachability.observe(workerNames);
        known.addAll(fencings.keySet());
        states.keySet().retainAll(known);
        boolean acting = isActing();
        List<String> changed = new ArrayList<>();
        for (String node : known) {
            State state =
                    new State(acting, reachability(node), withoutLease(node).isPresent());
            if (!state.equals(states.put(node, state))) {
                changed.add(node);
            }
        }
        return changed;
    }

    /** Comes before every judgement, because after a pause any message may be the first. */
    private void noticePause() {
        long now = System.nanoTime();
        Duration pause = Duration.ofNanos(now - listenedNanos);
        listenedNanos = now;
        if (pause.compareTo(STOOD_STILL) > 0) {
            workers.stoodStill(pause);
        }
        if (pause.compareTo(settings.fenceLasting().dividedBy(2)) > 0) {
            // The voters may have dropped the fences meanwhile.
            fencings.replaceAll((node, outdated) -> new Fencing());
        }
    }

    /** Fences last for a limited time in the voters, so they are repeated. */
    synchronized void repeatFences() {
        if (isActing()) {
            fencings.keySet().forEach(this::tellFence);
        } else {
            fencings.clear();
        }
    }

    @Override
    public synchronized NodeReachability reachability(String node) {
        noticePause();
        CurrentClusterState state = cluster.state();
        Optional<NodeReachability> worker =
                MemberDepartures.isMember(node, state) ? Optional.empty() : workerReachability.of(node);
        return worker.orElseGet(() -> departures.presence(node, state, electorate, clock.instant()));
    }

    @Override
    public synchronized boolean hasLeft(String node) {
        return workers.hasLeft(node) || departures.hasLeft(node);
    }

    @Override
    public synchronized Optional<Duration> silence(String node) {
        if (MemberDepartures.isMember(node, cluster.state())) {
            return reachability(node) == NodeReachability.HERE
                    ? Optional.empty()
                    : Optional.of(settings.workerTimeout());
        }
        return workers.silence(node)
                .or(() -> Optional.of(departures.absence(node, clock.instant())))
                .filter(time -> time.compareTo(workerReachability.suspiciousSilence()) > 0);
    }

    @Override
    public synchronized void fence(String node) {
        if (fencings.putIfAbsent(node, new Fencing()) == null) {
            tellFence(node);
        }
    }

    private void tellFence(String node) {
        if (promises != null) {
            voters.accept(new NodeLeaseVoter.Fence(node, promises));
        }
    }

    @Override
    public synchronized void unfence(String node) {
        if (fencings.remove(node) != null) {
            voters.accept(new NodeLeaseVoter.Unfence(node));
        }
    }

    @Override
    public synchronized Optional<Duration> withoutLease(String node) {
        noticePause();
        return Optional.ofNullable(fencings.get(node))
                .flatMap(fencing -> fencing.over(settings.duration().plus(settings.margin()), System.nanoTime()));
    }

    @Override
    public boolean isActing() {
        if (!lease.valid()) {
            return false; // this node itself may be the lost one
        }
        CurrentClusterState state = cluster.state();
        Member oldest = null;
        int reachable = 0;
        for (Member member : state.getMembers()) {
            boolean counts = member.hasRole(CONTROL_ROLE) && !electorate.isUnreachable(member, state);
            reachable += counts && !electorate.misses(member, state) ? 1 : 0;
            if (counts && (oldest == null || member.isOlderThan(oldest))) {
                oldest = member;
            }
        }
        // A control node that is cut off finds the others unreachable a moment before its lease ends.
        return cluster.selfMember().equals(oldest) && 2 * reachable >= controlNodes();
    }

    private int controlNodes() {
        int count = 0;
        for (Member member : cluster.state().getMembers()) {
            count += member.hasRole(CONTROL_ROLE) ? 1 : 0;
        }
        return Math.max(1, count);
    }
}
