package dev.troupe.apicommands.chaos;

import dev.troupe.apicommands.chaos.check.ClockTime;
import dev.troupe.protocol.chaos.ChaosSpan;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** What others see of a run while it goes on, and how they stop it. Thread-safe. */
final class RunProgress {
    private static final Duration ASK_EVERY = Duration.ofMillis(250);
    private static final int RADIX = 36;

    private final Consumer<String> say;
    private final Duration recovery;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final List<FaultResult> results = new CopyOnWriteArrayList<>();

    /** The namespace of an earlier run may still be terminating. */
    private final String run = ChaosSpan.RUN_PREFIX + Long.toString(System.currentTimeMillis(), RADIX);

    /** Says what is still wrong; empty if nothing is. */
    @FunctionalInterface
    interface Question {
        Optional<String> ask() throws InterruptedException;
    }

    /**
     * @param say receives progress messages, a line each
     * @param recovery how long the run waits for anything
     */
    RunProgress(Consumer<String> say, Duration recovery) {
        this.say = say;
        this.recovery = recovery;
    }

    /** The name of the run, and of its namespace. */
    String run() {
        return run;
    }

    Duration recovery() {
        return recovery;
    }

    /** Begins no further fault, and ends all others now. Returns at once. */
    void stop() {
        stopped.countDown();
    }

    boolean isStopped() {
        return stopped.getCount() == 0;
    }

    /** Waits for this time, but not longer than until a stop. */
    boolean isStoppedWithin(Duration time) throws InterruptedException {
        return stopped.await(time.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Asks until nothing is wrong, the time is over or the run is stopped. Returns the last answer. */
    Optional<String> awaitNone(Duration timeout, Question question) throws InterruptedException {
        long start = System.nanoTime();
        Optional<String> wrong = question.ask();
        while (wrong.isPresent() && System.nanoTime() - start < timeout.toNanos() && !isStoppedWithin(ASK_EVERY)) {
            wrong = question.ask();
        }
        return wrong;
    }

    /** Adds the time of day. */
    void say(String line) {
        say.accept(ClockTime.text(Instant.now()) + "  " + line);
    }

    /** A fault is over, or could not begin. */
    void add(FaultResult result) {
        results.add(result);
    }

    /** Of all faults that are over, in the order in which they began. */
    List<FaultResult> results() {
        return results.stream()
                .sorted(Comparator.comparing(result -> result.times().began()))
                .toList();
    }
}
