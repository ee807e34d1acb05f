package dev.troupe.consistency.fault;

/** The kinds of faults. */
public enum FaultKind {
    /** A power failure: a node loses its network, JVM, runtime and containers at once. It is started again. */
    POWER_CUT,
    /** A node's JVM is killed with SIGKILL, while runtime and containers keep running. It is started again. */
    CRASH,
    /** A node's JVM is suspended (SIGSTOP), and continued. */
    PAUSE,
    /** A node is disconnected from the network, and connected again. */
    CABLE,
    /** A node drops what some of the others send, while they receive its packets. */
    ONE_WAY,
    /** Any pairs of nodes drop each other's packets, in one direction or both. */
    SPLIT,
    /** Some of the nodes and the database drop each other's packets. */
    DATABASE_UNREACHABLE,
    /** The database is stopped in order, and started. */
    DATABASE_RESTART,
    /** The database is killed with SIGKILL, and started. */
    DATABASE_CRASH,
    /** The database's disk is full for a while. */
    FULL_DISK
}
