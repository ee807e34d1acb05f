package dev.troupe.apicommands.chaos;

import java.util.List;

/**
 * A broken part of a local cluster.
 *
 * @param host a node, the host of the database, or {@link #DISK}
 * @param senders for {@link Kind#PACKET_LOSS}, the hosts whose packets it drops
 * @param delayMillis for {@link Kind#DELAY}, how much later its packets arrive
 */
public record Damage(Kind kind, String host, List<String> senders, long delayMillis) {
    /** What is hit by {@link Kind#FULL_DISK}: all hosts have one disk. */
    static final String DISK = "disk";

    /** The kinds of damage. */
    public enum Kind {
        /** A power failure: the node loses its network, JVM, runtime and containers at once. */
        POWER_CUT,
        /** The node's JVM is killed with SIGKILL, while runtime and containers keep running. */
        CRASH,
        /** The node's JVM is suspended (SIGSTOP). */
        PAUSE,
        /** The node is disconnected from the network. */
        CABLE,
        /** The host drops what some others send, while they receive its packets. */
        PACKET_LOSS,
        /** All packets that the node sends arrive later. */
        DELAY,
        /** The database is stopped in order. */
        DATABASE_STOP,
        /** The database is killed with SIGKILL. */
        DATABASE_CRASH,
        /** Nothing is free on the file system with the cluster's data. */
        FULL_DISK
    }

    public Damage {
        senders = List.copyOf(senders);
    }

    /** Damage that only has a place. */
    public static Damage of(Kind kind, String host) {
        return new Damage(kind, host, List.of(), 0);
    }

    /** A host that drops the packets of others. */
    public static Damage loss(String host, List<String> senders) {
        return new Damage(Kind.PACKET_LOSS, host, senders, 0);
    }

    /** The affected part, for humans. */
    public String where() {
        return senders.isEmpty() ? host : host + " drops packets of " + senders;
    }
}
