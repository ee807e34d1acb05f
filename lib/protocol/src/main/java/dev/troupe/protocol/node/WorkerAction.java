package dev.troupe.protocol.node;

import java.util.Locale;

/** What can be done to one of the {@link SimulatedWorkers}. Each action may be repeated. */
public enum WorkerAction {
    /** Stops the agent in order, which gives the node its restart grace. Containers keep running. */
    STOP,
    /** A power failure, which ends the agent and all containers. */
    KILL,
    /** Ends the agent without notice. Containers and the watchdog keep running. */
    CRASH,
    /** Connects the worker to the network, and starts its agent unless that runs. */
    START,
    /** Suspends the agent. Containers and the watchdog keep running. */
    PAUSE,
    /** Ends a pause. */
    RESUME,
    /** Disconnects the worker without notice. */
    PARTITION,
    /** Ends a partition. */
    HEAL;

    /** Returns the name of the action in a path. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
