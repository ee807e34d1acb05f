package dev.troupe.cli.kube;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Repeats a request until its answer is the expected one. */
final class Polling {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final long INTERVAL_NANOS = 200_000_000;

    private Polling() {}

    /** @param what it waits for, for the message if it does not come */
    static void untilTrue(Object what, BooleanSupplier question) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!question.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new IllegalStateException("waited " + TIMEOUT.toMinutes() + " minutes for " + what);
            }
            pause();
        }
    }

    static void pause() {
        LockSupport.parkNanos(INTERVAL_NANOS);
    }
}
