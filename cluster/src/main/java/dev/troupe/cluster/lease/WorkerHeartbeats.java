package dev.troupe.cluster.lease;

import dev.troupe.cluster.nodelifecycle.plan.NodeReachability;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The last heartbeat of each worker at this control node, and the resulting reachability. Workers are no members of the
 * cluster. Their lease requests, which every control node receives, serve as heartbeats. Thread-safe.
 */
public final class WorkerHeartbeats {
    /** After a pause of this JVM, workers get as much time again to reconnect, but at most this. */
    private static final Duration LONGEST_RECONNECT = Duration.ofSeconds(15);

    private final LongSupplier nanoTime;
    private final Map<String, Sighting> byNode = new ConcurrentHashMap<>();

    /** The sum of the times in which missing heartbeats do not count. */
    private final AtomicLong excusedNanos = new AtomicLong();

    private record Sighting(long atNanos, long excusedNanos, boolean left) {}

    /** @param nanoTime a monotonic clock */
    public WorkerHeartbeats(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** A heartbeat has arrived. */
    public void seen(String node) {
        byNode.put(node, new Sighting(nanoTime.getAsLong(), excusedNanos.get(), false));
    }

    void left(String node) {
        byNode.put(node, new Sighting(nanoTime.getAsLong(), excusedNanos.get(), true));
    }

    /** Removes the node. */
    public void forget(String node) {
        byNode.remove(node);
    }

    /** This JVM was suspended for this time and could not receive heartbeats: missing ones do not count. */
    public void stoodStill(Duration pause) {
        excusedNanos.addAndGet(pause.toNanos() + Math.min(pause.toNanos(), LONGEST_RECONNECT.toNanos()));
    }

    /** The time since the worker's last message; empty for a node without worker heartbeats. */
    public Optional<Duration> silence(String node) {
        return Optional.ofNullable(byNode.get(node))
                .map(sighting -> Duration.ofNanos(nanoTime.getAsLong() - sighting.atNanos()));
    }

    /**
     * The reachability of a worker; empty for a node without worker heartbeats.
     *
     * @param patience a worker is lost after this time without a heartbeat
     * @param restartGrace how long a worker may be away after an orderly shutdown
     */
    public Optional<NodeReachability> presence(String node, Duration patience, Duration restartGrace) {
        Sighting sighting = byNode.get(node);
        if (sighting == null) {
            return Optional.empty();
        }
        long silent = nanoTime.getAsLong() - sighting.atNanos();
        long unexcused = silent - (excusedNanos.get() - sighting.excusedNanos());
        if (sighting.left()) {
            return Optional.of(unexcused < restartGrace.toNanos() ? NodeReachability.AWAY : NodeReachability.LOST);
        }
        if (silent < patience.toNanos()) {
            return Optional.of(NodeReachability.HERE);
        }
        return Optional.of(unexcused < patience.toNanos() ? NodeReachability.UNKNOWN : NodeReachability.LOST);
    }
}
