package dev.troupe.persistence.replication;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/** A member's time and threads. All its waiting goes through here, so that a simulator can replace them. */
public interface MemberClock {
    /** The clocks of the JVM. */
    MemberClock SYSTEM = new MemberClock() {};

    default long nanoTime() {
        return System.nanoTime();
    }

    /** Runs a task on a thread of its own. */
    default void fork(Runnable task) {
        Thread.startVirtualThread(task);
    }

    /** Runs tasks that do not block, after a delay. */
    default Executor after(long millis) {
        return CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS);
    }

    /** New threads for regular work. */
    default ScheduledExecutorService timers() {
        return Executors.newScheduledThreadPool(
                3, Thread.ofPlatform().daemon().name("troupe-member-", 0).factory());
    }

    default <T> CompletableFuture<T> orTimeout(CompletableFuture<T> future, Duration timeout) {
        return future.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    default <T> T get(CompletableFuture<T> future, long nanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        return future.get(nanos, TimeUnit.NANOSECONDS);
    }

    default void join(CompletableFuture<?> future) {
        future.join();
    }

    default void park(long nanos) {
        LockSupport.parkNanos(nanos);
    }
}
