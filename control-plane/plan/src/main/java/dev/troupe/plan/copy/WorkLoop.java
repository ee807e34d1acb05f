package dev.troupe.plan.copy;

import dev.troupe.api.ApiException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the actors of a copy on the thread that makes the plan, and knows when nothing is left to do. Only then may
 * simulated time pass. So a plan needs one core, and no thread that the cluster's requests use.
 */
final class WorkLoop implements Executor, AutoCloseable {
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();

    /** The results of work on other threads. A task removes each, so the loop cannot miss what follows from it. */
    private final Map<Object, CompletableFuture<?>> awaited = new ConcurrentHashMap<>();

    private final Duration limit;
    private final LongSupplier nanos;
    private long endNanos;
    private volatile boolean started;
    private volatile boolean closed;
    private volatile @Nullable RuntimeException failure;

    /** @param limit for all work together, as {@code nanos} counts it */
    WorkLoop(Duration limit, LongSupplier nanos) {
        this.limit = limit;
        this.nanos = nanos;
        this.endNanos = nanos.getAsLong() + limit.toNanos();
    }

    @Override
    public void execute(Runnable task) {
        if (!started) {
            // Pekko waits for its logger while it starts.
            await(CompletableFuture.runAsync(task, Thread::startVirtualThread));
        } else if (!closed) {
            tasks.add(task);
        }
    }

    /** Keeps the loop busy until the stage completes. The result completes in the loop, or fails when that is closed. */
    <T> CompletionStage<T> await(CompletionStage<T> stage) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Object key = new Object();
        awaited.put(key, result);
        if (closed) {
            abandon(result);
        }
        stage.whenComplete((value, refusal) -> tasks.add(() -> {
            awaited.remove(key);
            if (refusal == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(refusal);
            }
        }));
        return result;
    }

    /** Ends the plan with this failure. Any thread may call it. */
    void fail(RuntimeException cause) {
        if (failure == null) {
            failure = cause;
        }
    }

    /**
     * Works until all actors wait for time to pass.
     *
     * @throws ApiException 504 after the limit
     */
    void runUntilIdle() {
        started = true;
        while (true) {
            RuntimeException failed = failure;
            if (failed != null) {
                throw failed;
            }
            long left = endNanos - nanos.getAsLong();
            if (left <= 0) {
                throw ApiException.timeout(
                        "the plan was not complete after " + limit.toSeconds()
                                + " s: the change concerns too many pods, or webhooks answer too slowly",
                        0);
            }
            if (awaited.isEmpty() && tasks.isEmpty()) {
                return;
            }
            runNext(left);
        }
    }

    private void runNext(long waitNanos) {
        try {
            Runnable task = tasks.poll(waitNanos, TimeUnit.NANOSECONDS);
            if (task != null) {
                task.run();
            } else {
                // Waiting uses up the limit too, even if it counts processor time.
                endNanos -= waitNanos;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiException.unavailable("the plan was interrupted", 0);
        }
    }

    /** Releases the threads of admission that wait for an actor. */
    @Override
    public void close() {
        closed = true;
        tasks.clear();
        awaited.values().forEach(WorkLoop::abandon);
    }

    private static void abandon(CompletableFuture<?> result) {
        result.completeExceptionally(ApiException.unavailable("the plan has ended", 0));
    }
}
