package dev.troupe.api;

import java.util.Collections;
import java.util.Map;

/** The PriorityClasses that every cluster has, and the names and values reserved for them. */
public final class SystemPriorities {
    /** The prefix of the system's classes; other classes must not use it. */
    public static final String PREFIX = "system-";

    /** The highest priority of a user-defined class. */
    public static final int HIGHEST_OF_USERS = 1_000_000_000;

    /** The priorities of the system's classes by name. */
    public static final Map<String, Integer> VALUES =
            Map.of("system-node-critical", 2_000_001_000, "system-cluster-critical", 2_000_000_000);

    /** Pods with this priority or a higher one are critical for the system. */
    public static final int LOWEST = Collections.min(VALUES.values());

    private SystemPriorities() {}
}
