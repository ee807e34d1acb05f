package dev.troupe.simulator.cluster;

import dev.troupe.cluster.lease.LeaseSettings;
import dev.troupe.cluster.lease.WorkerHeartbeats;
import dev.troupe.cluster.nodelifecycle.NodeLifecycleController;
import dev.troupe.cluster.nodelifecycle.NodeMonitor;
import dev.troupe.cluster.nodelifecycle.plan.NodeReachability;
import dev.troupe.protocol.controller.Controller;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The contract of node leases, whose protocol belongs to the simulator of the members: a fenced node gets no renewal, and its
 * lease has ended after the duration and the margin.
 */
final class Leases implements NodeMonitor {
    /** How long a control node that has started waits for nodes that it has not heard of. */
    private static final Duration FIRST_WAIT = Duration.ofSeconds(60);

    private final World world;
    private final Journal journal;
    private final LeaseSettings settings;
    private final Map<String, Duration> fencedSince = new HashMap<>();

    /** The fences of a controller that has ended last a little longer. */
    private final Map<String, Duration> fencedUntil = new HashMap<>();

    private WorkerHeartbeats heartbeats;

    Leases(World world, Journal journal) {
        this.world = world;
        this.journal = journal;
        this.settings = LeaseSettings.from(journal.parts().config());
        this.heartbeats = new WorkerHeartbeats(world::nanoTime);
        heartbeats.open();
    }

    LeaseSettings settings() {
        return settings;
    }

    Behavior<?> lifecycleController(Controller.Context context) {
        fencedSince
                .keySet()
                .forEach(node -> fencedUntil.put(node, world.elapsed().plus(settings.fenceLasting())));
        fencedSince.clear();
        return NodeLifecycleController.create(context, settings, this, heartbeats);
    }

    /** The control nodes start, and have heard of nobody. */
    void forget() {
        heartbeats = new WorkerHeartbeats(world::nanoTime);
        heartbeats.open();
    }

    /** Takes a heartbeat, and returns whether the node's lease is renewed. */
    boolean renew(String node) {
        if (!journal.isAvailable()) {
            return false;
        }
        heartbeats.seen(node, Duration.ZERO);
        return !fencedSince.containsKey(node)
                && fencedUntil.getOrDefault(node, Duration.ZERO).compareTo(world.elapsed()) <= 0;
    }

    @Override
    public boolean isActing() {
        return true;
    }

    @Override
    public NodeReachability reachability(String node) {
        return heartbeats
                .presence(node, settings.workerTimeout(), settings.restartGrace())
                .orElse(heartbeats.isOpenFor(FIRST_WAIT) ? NodeReachability.LOST : NodeReachability.UNKNOWN);
    }

    @Override
    public Optional<Duration> silence(String node) {
        return heartbeats
                .silence(node)
                .or(() -> Optional.of(FIRST_WAIT))
                .filter(time -> time.compareTo(settings.workerTimeout().dividedBy(2)) > 0);
    }

    @Override
    public void fence(String node) {
        fencedSince.putIfAbsent(node, world.elapsed());
    }

    @Override
    public void unfence(String node) {
        fencedSince.remove(node);
    }

    @Override
    public Optional<Duration> withoutLease(String node) {
        return Optional.ofNullable(fencedSince.get(node))
                .map(since ->
                        world.elapsed().minus(since).minus(settings.duration()).minus(settings.margin()))
                .filter(time -> !time.isNegative());
    }
}
