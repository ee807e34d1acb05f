package dev.troupe.node.pod;

import dev.troupe.node.plan.ObservedPodState;
import java.time.Duration;
import java.util.Optional;

/** When a worker observes the runtime: once at a time, again if something happened meanwhile. Confined to its actor. */
final class RelistBackoff {
    private static final Duration SHORTEST_BLIND = Duration.ofMillis(100);
    private static final Duration LONGEST_BLIND = Duration.ofSeconds(5);

    private final PendingExits ends = new PendingExits();
    private Duration blindFor = SHORTEST_BLIND;
    private long begun;
    private boolean listing;
    private boolean again;

    /** Whether to observe now; otherwise it happens after the observation in progress. */
    boolean begin() {
        if (listing) {
            again = true;
            return false;
        }
        listing = true;
        again = false;
        begun++;
        return true;
    }

    /** The number of the newest observation. */
    long number() {
        return begun;
    }

    /** A sandbox or a container has ended, and the runtime may not show it yet. */
    void ended(String id) {
        ends.add(id);
    }

    /** An observation failed, for instance because an object was removed meanwhile; returns when to repeat it. */
    Duration failed() {
        listing = false;
        Duration delay = blindFor;
        blindFor = blindFor.compareTo(LONGEST_BLIND) < 0 ? blindFor.multipliedBy(2) : LONGEST_BLIND;
        return delay;
    }

    /** An observation succeeded; returns when to repeat it; empty if there is no need. */
    Optional<Duration> succeeded(ObservedPodState seen) {
        listing = false;
        blindFor = SHORTEST_BLIND;
        Optional<Duration> later = ends.after(seen);
        return again ? Optional.of(Duration.ZERO) : later;
    }
}
