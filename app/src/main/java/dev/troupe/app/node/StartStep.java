package dev.troupe.app.node;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * The steps of a node's start. Each has a time limit: a node that hangs would stay away, but one that ends is started
 * again.
 */
final class StartStep {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** A step that only needs the processor may take long on a busy machine, and would take longer after a restart. */
    private static final Duration HANGS = Duration.ofMinutes(5);

    private static final String INITIALIZER = "<clinit>";

    private StartStep() {}

    /** Waits for a part that starts in other threads. */
    static <T> T await(Future<T> part) throws InterruptedException, TimeoutException {
        return get(part, LIMIT);
    }

    /**
     * Runs a step that may block.
     *
     * @throws TimeoutException if it takes too long; the message shows what its thread does
     */
    static <T> T run(Callable<T> step) throws InterruptedException, TimeoutException {
        return run(step, HANGS);
    }

    static <T> T run(Callable<T> step, Duration limit) throws InterruptedException, TimeoutException {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread thread = Thread.ofPlatform().daemon().name("start").start(() -> {
            try {
                result.complete(step.call());
            } catch (Throwable failure) {
                result.completeExceptionally(failure);
            }
        });
        try {
            return get(result, limit);
        } catch (TimeoutException late) {
            TimeoutException located = new TimeoutException("the node's start hangs:" + stacks(thread));
            located.initCause(late);
            throw located;
        }
    }

    /** Of this thread, and of those that initialize classes, because two of them can wait for each other. */
    private static String stacks(Thread thread) {
        StringBuilder text = new StringBuilder();
        for (Map.Entry<Thread, StackTraceElement[]> entry :
                Thread.getAllStackTraces().entrySet()) {
            StackTraceElement[] frames = entry.getValue();
            if (entry.getKey() == thread
                    || Stream.of(frames).anyMatch(frame -> frame.getMethodName().equals(INITIALIZER))) {
                text.append("\n  ").append(entry.getKey().getName());
                for (StackTraceElement frame : frames) {
                    text.append("\n    at ").append(frame);
                }
            }
        }
        return text.toString();
    }

    private static <T> T get(Future<T> part, Duration limit) throws InterruptedException, TimeoutException {
        try {
            return part.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause() == null ? e : e.getCause());
        }
    }
}
