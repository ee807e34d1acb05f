package dev.troupe.client.chaos;

import java.time.Duration;
import java.util.Optional;

/** Something that a fault has broken. */
interface Breakage {
    /** What was hit, for humans. */
    String what();

    /** Repairs it, as far as it does not repair itself. */
    void repair();

    /** Waits until everything that was hit works again; otherwise returns the problem. */
    Optional<String> awaitRecovery(Duration timeout) throws InterruptedException;

    /** Breaks things. */
    @FunctionalInterface
    interface Cause {
        /** Finds what a fault hits, and breaks it. What it broke before a failure is repaired. */
        Breakage begin(ScheduledFault fault) throws InterruptedException;
    }
}
