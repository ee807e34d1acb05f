package dev.troupe.protocol.node;

import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Damage that a node is asked to do to itself. It ends by itself.
 *
 * @param millis how long it lasts; 0 for {@link Kind#KILL_CONTAINERS}
 * @param targets the IP addresses for {@link Kind#CUT_LINKS}; the ids of containers for {@link Kind#KILL_CONTAINERS} and
 *     {@link Kind#PAUSE_CONTAINERS}; for {@link Kind#CUT_POD} the id of one of the pod's containers, and then the addresses that it
 *     no longer hears
 */
public record NodeFault(Kind kind, long millis, List<String> targets) {
    /** The path on a node's port at which POST takes a fault, and GET returns a {@link NodeChaosState}. */
    public static final String PATH = "/troupe/chaos";

    /** Between the response and the damage, which would keep the response from arriving. */
    public static final Duration DELAY = Duration.ofMillis(500);

    /** What is broken. */
    public enum Kind {
        KILL_CONTAINERS,
        CRASH,
        PAUSE,
        PARTITION,
        CUT_LINKS,
        PAUSE_CONTAINERS,
        CUT_POD
    }

    public NodeFault {
        Objects.requireNonNull(kind, "a fault needs a kind");
        targets = List.copyOf(Objects.requireNonNull(targets, "a fault needs targets"));
    }
}
