package dev.troupe.benchmarks.operations;

import java.util.Locale;
import java.util.function.LongSupplier;

/** What one client has seen during a step. Its outage is the longest time in which it received nothing useful. */
final class ClientTally {
    private final LongSupplier nanoTime;
    private int attempts;
    private int failures;
    private long progressAt;
    private long outageNanos;
    private long succeededAt;

    ClientTally(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        progressAt = nanoTime.getAsLong();
        succeededAt = progressAt;
    }

    /** A response, or a part of a download, has arrived. */
    synchronized void progressed() {
        long now = nanoTime.getAsLong();
        outageNanos = Math.max(outageNanos, now - progressAt);
        progressAt = now;
    }

    synchronized void succeeded() {
        attempts++;
        succeededAt = nanoTime.getAsLong();
        progressed();
    }

    synchronized void failed() {
        attempts++;
        failures++;
    }

    /** Whether an attempt has succeeded after this time. */
    synchronized boolean worksSince(long nanos) {
        return succeededAt - nanos > 0;
    }

    /** Returns the cell of the table, and begins to count anew. An outage that has not ended counts until now. */
    synchronized String take() {
        progressed();
        String cell = String.format(Locale.ROOT, "%d/%d, %.1f s", failures, attempts, outageNanos / 1e9);
        attempts = 0;
        failures = 0;
        outageNanos = 0;
        return cell;
    }
}
