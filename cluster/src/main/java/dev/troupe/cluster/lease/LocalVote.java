package dev.troupe.cluster.lease;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Which leases this control node agrees to renew. Once {@link #fence} has returned, it refuses that node. Thread-safe. */
public final class LocalVote {
    private final FencedNodes fences;
    private final WorkerHeartbeats workers;
    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private final long leaseNanos;
    private final Map<String, Agreed> agreedAt = new HashMap<>();

    private record Agreed(Instant time, long nanos) {}

    /** @param workers records the heartbeats of workers */
    public LocalVote(LeaseSettings settings, WorkerHeartbeats workers, LongSupplier nanoTime, InstantSource clock) {
        this.fences = new FencedNodes(settings.fenceLasting(), nanoTime);
        this.workers = workers;
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.leaseNanos = settings.duration().toNanos();
    }

    synchronized boolean agrees(String node) {
        if (fences.hold(node)) {
            return false;
        }
        agreedAt.put(node, new Agreed(clock.instant(), nanoTime.getAsLong()));
        return true;
    }

    /** The request is the worker's heartbeat, also if it is refused. */
    boolean agreesToWorker(String node, Duration slower) {
        workers.seen(node, slower);
        return agrees(node);
    }

    void workerLeft(String node) {
        workers.left(node);
    }

    synchronized void fence(String node) {
        fences.set(node);
    }

    synchronized void unfence(String node) {
        fences.remove(node);
    }

    synchronized Optional<Instant> lastAgreed(String node) {
        return Optional.ofNullable(agreedAt.get(node)).map(Agreed::time);
    }

    /** Whether the last renewal to which this node has agreed is over. */
    synchronized boolean hasRunOut(String node) {
        Agreed last = agreedAt.get(node);
        return last != null && nanoTime.getAsLong() - last.nanos() > leaseNanos;
    }
}
