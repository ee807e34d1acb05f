package dev.troupe.plan.copy;

import com.typesafe.config.Config;
import dev.troupe.protocol.simulation.SimulatedClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.AbstractScheduler;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.event.LoggingAdapter;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/** The clock and the timers of a copy. Time jumps from one timer to the next. Thread-safe. */
public final class SimulatedTime extends AbstractScheduler implements SimulatedClock {
    private final PriorityQueue<Timer> timers =
            new PriorityQueue<>(Comparator.comparing(Timer::at).thenComparingLong(Timer::number));
    private volatile Instant now = Instant.EPOCH;
    private long numbers;

    private record Timer(Instant at, long number, Runnable task, Handle handle) {}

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
    public SimulatedTime(Config config, LoggingAdapter log, ThreadFactory threads) {}

    @Override
    public Instant instant() {
        return now;
    }

    @Override
    public long nanoTime() {
        return Instant.EPOCH.until(now).toNanos();
    }

    /** Runs a task in the thread that lets the time pass. */
    public void after(Duration delay, Runnable task) {
        add(delay, task, new Handle());
    }

    /** Goes to the next timers and fires them, or to {@code end} if that comes first. */
    void advance(Instant end) {
        List<Timer> due = new ArrayList<>();
        synchronized (this) {
            Timer next = timers.peek();
            Instant to = next == null || next.at().isAfter(end) ? end : next.at();
            now = to.isAfter(now) ? to : now;
            for (; next != null && !next.at().isAfter(now); next = timers.peek()) {
                due.add(timers.remove());
            }
        }
        for (Timer timer : due) {
            if (!timer.handle().isCancelled()) {
                timer.task().run();
            }
        }
    }

    void set(Instant start) {
        now = start;
    }

    private synchronized Handle add(Duration delay, Runnable task, Handle handle) {
        timers.add(new Timer(now.plus(delay), numbers++, task, handle));
        return handle;
    }

    @Override
    public Cancellable scheduleOnce(FiniteDuration delay, Runnable task, ExecutionContext on) {
        return add(Duration.ofNanos(delay.toNanos()), () -> on.execute(task), new Handle());
    }

    @Override
    public Cancellable schedule(FiniteDuration first, FiniteDuration every, Runnable task, ExecutionContext on) {
        return repeat(first, every, () -> on.execute(task), new Handle());
    }

    private Handle repeat(FiniteDuration first, FiniteDuration every, Runnable task, Handle handle) {
        Runnable once = () -> {
            repeat(every, every, task, handle);
            task.run();
        };
        return add(Duration.ofNanos(first.toNanos()), once, handle);
    }

    @Override
    public double maxFrequency() {
        return TimeUnit.SECONDS.toNanos(1);
    }
}
