package dev.troupe.testkit;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** A clock that only tests advance. To advance the timers of actors too, let it drive an {@link ActorTime}. */
public final class ManualClock implements InstantSource {
    /** The start time of a clock: a round number, so that times in failure messages are easy to read. */
    public static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final List<Consumer<Duration>> driven = new CopyOnWriteArrayList<>();
    private volatile Instant now;

    public ManualClock() {
        this(START);
    }

    public ManualClock(Instant start) {
        this.now = start;
    }

    @Override
    public Instant instant() {
        return now;
    }

    /** Advances this clock, then everything that it drives. */
    public synchronized void advance(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("time cannot go backwards: " + duration);
        }
        now = now.plus(duration);
        driven.forEach(other -> other.accept(duration));
    }

    /** Advances in a hundred steps, so that repeated and chained timers fire too. */
    public void pass(Duration duration) {
        for (int step = 0; step < 100; step++) {
            advance(duration.dividedBy(100));
        }
    }

    /** Passes every later {@link #advance} on to {@code other}. */
    public ManualClock driving(Consumer<Duration> other) {
        driven.add(other);
        return this;
    }
}
