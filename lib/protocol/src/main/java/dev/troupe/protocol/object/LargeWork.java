package dev.troupe.protocol.object;

import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads for work on large objects, which would keep an event loop or a dispatcher from everybody else. There are few,
 * because each holds several trees of its object, and the garbage collector's pauses grow with these (ADR 164).
 */
public enum LargeWork {
    /** Decodes the bodies of requests. */
    BODIES,
    /** Decides about writes. */
    DECISIONS,
    /** Encodes the events of watches. */
    EVENTS;

    /** An object or a request with more bytes is large. */
    public static final int BYTES = 128 * 1024;

    private static final int CORES_PER_THREAD = 4;

    /** Work on a megabyte lets smaller work pass for up to ten seconds. */
    private static final long YIELDED_NANOS_PER_BYTE = 10_000;

    @SuppressWarnings("ImmutableEnumChecker") // the heap that it protects belongs to the whole JVM
    private final ThreadPoolExecutor threads;

    LargeWork() {
        int count = Math.max(1, Runtime.getRuntime().availableProcessors() / CORES_PER_THREAD);
        threads = new ThreadPoolExecutor(
                count,
                count,
                1,
                TimeUnit.MINUTES,
                new PriorityBlockingQueue<>(),
                Thread.ofPlatform()
                        .daemon()
                        .name("troupe-large-" + name().toLowerCase(Locale.ROOT))
                        .factory());
        threads.allowCoreThreadTimeOut(true);
    }

    /** Returns the executor for work on an object of this size. */
    public Executor forBytes(long bytes) {
        return work -> threads.execute(new Task(System.nanoTime() + bytes * YIELDED_NANOS_PER_BYTE, work));
    }

    private record Task(long dueNanos, Runnable work) implements Runnable, Comparable<Task> {
        @Override
        public void run() {
            work.run();
        }

        @Override
        public int compareTo(Task other) {
            return Long.signum(dueNanos - other.dueNanos);
        }
    }
}
