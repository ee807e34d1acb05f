package dev.troupe.benchmarks.measure;

import java.io.IOException;
import java.time.Duration;

/** Waits for a count that can only be asked for. */
public final class Waiting {
    /** A count that has not grown for this long never will. */
    private static final Duration STALL = Duration.ofMinutes(3);

    private static final double NANOS_PER_SECOND = 1e9;

    private Waiting() {}

    /** A number that grows. */
    @FunctionalInterface
    public interface Count {
        long now() throws IOException, InterruptedException;
    }

    /**
     * @param what is counted, for the error
     * @throws IOException if the count stops below its goal
     */
    public static void until(String what, long goal, Duration pause, Count count)
            throws IOException, InterruptedException {
        long highest = -1;
        long grownAt = 0;
        for (long now = count.now(); now < goal; now = count.now()) {
            if (now > highest) {
                highest = now;
                grownAt = System.nanoTime();
            } else if (System.nanoTime() - grownAt > STALL.toNanos()) {
                throw new IOException(
                        what + ": " + now + " of " + goal + ", and no more for " + STALL.toSeconds() + " s");
            }
            Thread.sleep(pause);
        }
    }

    /** @param begin by {@link System#nanoTime} */
    public static double secondsSince(long begin) {
        return (System.nanoTime() - begin) / NANOS_PER_SECOND;
    }
}
