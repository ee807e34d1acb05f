package dev.troupe.testkit;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.AbstractScheduler;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.event.LoggingAdapter;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * The time of an actor system under test. Pekko's own manual time sleeps before each step, because it does not know
 * whether actors still work; this one does, so a test waits no longer than necessary, and never too briefly.
 *
 * <pre>
 * ActorTestKit testKit = ActorTestKit.create(ActorTime.config());
 * ManualClock clock = new ManualClock().driving(ActorTime.of(testKit.system())::advance);
 * </pre>
 */
public final class ActorTime extends AbstractScheduler {
    private static final long LONGEST_REST_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final List<Timer> timers = new ArrayList<>();
    private long nowNanos;
    private long numbers;
    private int working;

    private record Timer(
            long atNanos, long number, long everyNanos, Runnable task, ExecutionContext on, Handle handle) {}

    private static final class Handle implements Cancellable {
        private final AtomicBoolean cancelled = new AtomicBoolean();

        @Override
        public boolean cancel() {
            return cancelled.compareAndSet(false, true);
        }

        @Override
        public boolean isCancelled() {
            return cancelled.get();
        }
    }

    /** Called by Pekko. */
    public ActorTime(Config config, LoggingAdapter log, ThreadFactory threads) {}

    /** The configuration of a system whose time is manual. */
    public static Config config() {
        return ConfigFactory.parseString("pekko.scheduler.implementation = \"" + ActorTime.class.getName() + "\"\n"
                        + "pekko.logger-startup-timeout = 1m\n"
                        + "pekko.actor.default-dispatcher.executor = \"" + CountedExecutor.class.getName() + "\"\n"
                        + "pekko.actor.internal-dispatcher.executor = \"" + CountedExecutor.class.getName() + '"')
                .withFallback(ConfigFactory.load());
    }

    public static ActorTime of(ActorSystem<?> system) {
        return (ActorTime) Adapter.toClassic(system).scheduler();
    }

    /** Lets time pass at once: each timer that is due fires once, in their order. Returns when all actors rest. */
    public void advance(Duration duration) {
        rest();
        List<Timer> due = new ArrayList<>();
        synchronized (this) {
            nowNanos += duration.toNanos();
            timers.removeIf(timer -> timer.atNanos() <= nowNanos && due.add(timer));
        }
        due.sort(Comparator.comparingLong(Timer::atNanos).thenComparingLong(Timer::number));
        for (Timer timer : due) {
            if (!timer.handle().isCancelled()) {
                if (timer.everyNanos() > 0) {
                    add(timer.everyNanos(), timer.everyNanos(), timer.task(), timer.on(), timer.handle());
                }
                timer.on().execute(timer.task());
            }
        }
        rest();
    }

    /** Waits until no actor has anything to do before time passes or the test acts. */
    public synchronized void rest() {
        long deadline = System.nanoTime() + LONGEST_REST_NANOS;
        while (working > 0) {
            long left = deadline - System.nanoTime();
            if (left <= 0) {
                throw new AssertionError("actors still work after a minute");
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        }
    }

    /** The same executor, whose tasks count as the work of actors. None of them may wait for time to pass. */
    public Executor counting(Executor executor) {
        return task -> {
            begun();
            try {
                executor.execute(() -> {
                    try {
                        task.run();
                    } finally {
                        ended();
                    }
                });
            } catch (RuntimeException e) {
                ended();
                throw e;
            }
        };
    }

    private synchronized void begun() {
        working++;
    }

    private synchronized void ended() {
        working--;
        if (working == 0) {
            notifyAll();
        }
    }

    @Override
    public Cancellable schedule(FiniteDuration first, FiniteDuration every, Runnable task, ExecutionContext on) {
        return add(first.toNanos(), every.toNanos(), task, on, new Handle());
    }

    @Override
    public Cancellable scheduleOnce(FiniteDuration delay, Runnable task, ExecutionContext on) {
        if (delay.toNanos() <= 0) { // as Pekko's own scheduler does
            on.execute(task);
            return new Handle();
        }
        return add(delay.toNanos(), 0, task, on, new Handle());
    }

    private synchronized Handle add(long delay, long every, Runnable task, ExecutionContext on, Handle handle) {
        timers.removeIf(timer -> timer.handle().isCancelled());
        timers.add(new Timer(nowNanos + Math.max(0, delay), numbers++, every, task, on, handle));
        return handle;
    }

    @Override
    public double maxFrequency() {
        return TimeUnit.SECONDS.toNanos(1);
    }
}
