package dev.troupe.api;

import java.util.function.Supplier;

/**
 * Limits the work that one object causes. A thread cannot be stopped from outside, so loops whose length is a product of an
 * object's lists count their steps here, and get an exception when there are too many. Steps are counted instead of time, so
 * that a slow or busy machine decides like a fast one. Outside {@link #call}, nothing is counted.
 */
public final class WorkLimit {
    /** A step is a comparison of two short texts, so this is about a second. */
    private static final long MAX_STEPS = 100_000_000;

    /** An entry takes a few hundred bytes with its copies, so one object gets at most about a quarter of the heap. */
    private static final long MAX_ENTRIES = Math.clamp(Runtime.getRuntime().maxMemory() / 2560, 100_000, 500_000);

    private static final int CHARS_PER_ENTRY = 64;
    private static final ScopedValue<WorkLimit> CURRENT = ScopedValue.newInstance();

    private long steps;
    private long entries;

    private WorkLimit() {}

    /** The work for an object was ended. */
    public static final class Exceeded extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private Exceeded(String message) {
            super(message);
        }
    }

    /**
     * Does the work for one object on this thread, with a limit of its own. The work must leave shared state intact when it
     * ends with an exception.
     *
     * @throws Exceeded also in place of a StackOverflowError, at which Pekko would end the JVM
     */
    public static <T> T call(Supplier<T> work) {
        try {
            return ScopedValue.where(CURRENT, new WorkLimit()).call(work::get);
        } catch (StackOverflowError e) {
            Exceeded exceeded = new Exceeded("it is nested too deeply");
            exceeded.initCause(e);
            throw exceeded;
        }
    }

    /** Works like {@link #call}, without a result. */
    public static void run(Runnable work) {
        call(() -> {
            work.run();
            return true;
        });
    }

    /** Counts steps of a computation. */
    public static void spend(long steps) {
        if (CURRENT.isBound()) {
            WorkLimit limit = CURRENT.get();
            limit.steps += steps;
            if (limit.steps > MAX_STEPS) {
                throw new Exceeded("it needs more than " + MAX_STEPS + " steps; shorten its lists");
            }
        }
    }

    /** Counts entries that stay in memory, such as packet rules, DNS records or variables. */
    public static void keep(long entries) {
        if (CURRENT.isBound()) {
            WorkLimit limit = CURRENT.get();
            limit.entries += entries;
            if (limit.entries > MAX_ENTRIES) {
                throw new Exceeded("it expands to more than " + MAX_ENTRIES + " entries; shorten its lists and values");
            }
        }
    }

    /** Counts a text that stays in memory. A long one counts as several entries. */
    public static void keep(String text) {
        keep(1 + text.length() / CHARS_PER_ENTRY);
    }
}
