package dev.troupe.client.chaos;

import dev.troupe.api.Failures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/** Begins and ends the faults of a scenario at their times, and never breaks more at once than the limits allow. */
final class ScenarioRun {
    private static final long LOOK_EVERY_MILLIS = 100;

    private final DamageLimits limits;
    private final Breakage.Cause cause;
    private final Supplier<Set<String>> down;
    private final Duration timeout;
    private final RunProgress progress;
    private final List<ScheduledFault> active = new ArrayList<>();
    private final long start = System.nanoTime();

    /**
     * Creates a run, whose time begins now.
     *
     * @param down the nodes that are not Ready at the moment
     * @param timeout for the recovery of each fault, and for room under the limits
     * @param progress receives what happens, and can stop the run
     */
    ScenarioRun(
            DamageLimits limits,
            Breakage.Cause cause,
            Supplier<Set<String>> down,
            Duration timeout,
            RunProgress progress) {
        this.limits = limits;
        this.cause = cause;
        this.down = down;
        this.timeout = timeout;
        this.progress = progress;
    }

    /** Returns when all faults are over and repaired. Faults that did not begin before a stop have no result. */
    List<FaultResult> run(List<ScheduledFault> faults) throws InterruptedException {
        List<Future<Optional<FaultResult>>> running = new ArrayList<>();
        List<FaultResult> results = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            faults.forEach(fault -> running.add(threads.submit(() -> {
                Optional<FaultResult> result = run(fault);
                result.ifPresent(progress::add);
                return result;
            })));
            for (Future<Optional<FaultResult>> each : running) {
                each.get().ifPresent(results::add);
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(Failures.text(e), e);
        }
        return results;
    }

    private Duration now() {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private Optional<FaultResult> run(ScheduledFault fault) throws InterruptedException {
        if (progress.isStoppedWithin(fault.at().minus(now()))) {
            return Optional.empty();
        }
        Optional<String> tooMuch = enter(fault);
        if (tooMuch.isPresent()) {
            return Optional.of(new FaultResult(fault, now(), "", Duration.ZERO, "did not begin: " + tooMuch.get()));
        }
        try {
            return progress.isStopped() ? Optional.empty() : Optional.of(breakAndRepair(fault));
        } finally {
            leave(fault);
        }
    }

    private FaultResult breakAndRepair(ScheduledFault fault) throws InterruptedException {
        Duration began = now();
        Breakage breakage;
        try {
            breakage = cause.begin(fault);
        } catch (RuntimeException failed) {
            return new FaultResult(fault, began, "", Duration.ZERO, "failed: " + Failures.text(failed));
        }
        progress.say(fault + (breakage.what().isEmpty() ? "" : " (" + breakage.what() + ")"));
        progress.isStoppedWithin(fault.lasts());
        Duration ended = now();
        String problem = "";
        try {
            breakage.repair();
            problem = breakage.awaitRecovery(timeout).orElse("");
        } catch (RuntimeException failed) {
            problem = "cannot be repaired: " + Failures.text(failed);
        }
        FaultResult result = new FaultResult(fault, began, breakage.what(), now().minus(ended), problem);
        progress.say("  " + fault + ": " + (problem.isEmpty() ? "works again" : problem));
        return result;
    }

    /** Waits until the limits allow the fault, because others may recover late; otherwise returns the limit. */
    private Optional<String> enter(ScheduledFault fault) throws InterruptedException {
        Duration since = now();
        while (true) {
            Optional<String> tooMuch = tryEnter(fault, down.get());
            if (tooMuch.isEmpty() || now().minus(since).compareTo(timeout) > 0) {
                return tooMuch;
            }
            if (progress.isStoppedWithin(Duration.ofMillis(LOOK_EVERY_MILLIS))) {
                return Optional.empty();
            }
        }
    }

    private synchronized Optional<String> tryEnter(ScheduledFault fault, Set<String> notReady) {
        List<ScheduledFault> together = new ArrayList<>(active);
        together.add(fault);
        Optional<String> tooMuch = limits.exceeded(together, limits.isForced() ? Set.of() : new HashSet<>(notReady));
        if (tooMuch.isEmpty()) {
            active.add(fault);
        }
        return tooMuch;
    }

    private synchronized void leave(ScheduledFault fault) {
        active.remove(fault);
    }
}
