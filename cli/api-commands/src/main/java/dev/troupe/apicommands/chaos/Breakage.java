package dev.troupe.apicommands.chaos;

import dev.troupe.protocol.chaos.ChaosSpan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What one fault breaks. Its methods throw unchecked exceptions with the cause if they cannot do their work. */
interface Breakage {
    /** The objects that are hit. */
    List<ChaosSpan.Subject> subjects();

    /** Breaks them. What it broke before a failure is repaired. */
    void inflict() throws InterruptedException;

    /** Whether it lasts for its whole time, even if the run is stopped. */
    default boolean isTimed() {
        return false;
    }

    /** Repairs them, as far as they do not repair themselves. */
    void repair() throws InterruptedException;

    /** Waits until everything that was hit works again; otherwise returns the problem. */
    Optional<String> awaitRecovery(Duration timeout) throws InterruptedException;

    /** Finds what faults hit, and breaks nothing. Both methods throw {@link IllegalStateException} if there is nothing to hit. */
    interface Cause {
        /**
         * Chooses the node, if the fault needs one and names none.
         *
         * @param mayBegin tells the faults that the limits allow now, which are preferred
         */
        ScheduledFault aim(ScheduledFault fault, Predicate<ScheduledFault> mayBegin) throws InterruptedException;

        /** @param fault as {@link #aim} returns it */
        Breakage choose(ScheduledFault fault) throws InterruptedException;
    }
}
