package dev.troupe.cluster.lease;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The lease renewals that this control node has agreed to. Thread-safe. */
public final class NodeLeaseRenewals {
    private final InstantSource clock;
    private final Map<String, Instant> byNode = new ConcurrentHashMap<>();

    public NodeLeaseRenewals(InstantSource clock) {
        this.clock = clock;
    }

    void agreed(String node) {
        byNode.put(node, clock.instant());
    }

    Optional<Instant> last(String node) {
        return Optional.ofNullable(byNode.get(node));
    }
}
