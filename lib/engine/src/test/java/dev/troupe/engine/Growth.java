package dev.troupe.engine;

import java.lang.management.ManagementFactory;
import java.util.function.IntFunction;

/** Measures how the processor time of some work grows with its input. */
final class Growth {
    /** Linear work has a growth of about 1, and quadratic work one of up to {@link #PARTS}. */
    static final double TOLERATED = 3;

    private static final int PARTS = 16;
    private static final int ATTEMPTS = 3;

    private Growth() {}

    /**
     * The time for all items at once, divided by the time for as many items in small parts. A high result is measured again.
     *
     * @param work prepares the work for a number of items
     */
    static double of(int items, IntFunction<Runnable> work) {
        double least = Double.MAX_VALUE;
        for (int attempt = 0; attempt < ATTEMPTS && least > TOLERATED; attempt++) {
            Runnable part = work.apply(items / PARTS);
            nanos(part, PARTS); // cold code would hide a growth
            long inParts = nanos(part, PARTS);
            least = Math.min(least, (double) nanos(work.apply(items), 1) / inParts);
        }
        return least;
    }

    private static long nanos(Runnable work, int times) {
        long began = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        for (int i = 0; i < times; i++) {
            work.run();
        }
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - began;
    }
}
