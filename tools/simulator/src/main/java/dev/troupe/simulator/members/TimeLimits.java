package dev.troupe.simulator.members;

import static dev.troupe.simulator.members.Agenda.MILLI;
import static dev.troupe.simulator.members.Agenda.SECOND;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.cluster.failover.EntityLease;
import dev.troupe.cluster.failover.MemberDowning;
import dev.troupe.consistencytests.fault.FaultKind;
import dev.troupe.persistence.journal.JournalException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The times that docs/operations/high-availability.md promises. The numbers are repeated here on purpose. Those of a takeover are checked
 * in drills: runs with one fault, in a cluster that is complete and fast.
 */
final class TimeLimits {
    private static final long TIMEOUT = 4 * SECOND;
    private static final long LOST = 1500 * MILLI;
    private static final long PAUSED = 5 * SECOND;
    private static final long SLOW_DISK = 3 * SECOND;
    private static final long HUNG_DISK = 20 * SECOND;
    private static final long NO_MAJORITY = 8 * SECOND;

    /** The margin of a lease, and the interval at which a member checks its disk. */
    private static final long TICK = 250 * MILLI;

    /** The messages, flushes and transactions of one takeover, in a drill. */
    private static final long WORK = 20 * MILLI;

    /** A leader learns that it is alone from its next question to the others: a second, and a timeout of two. */
    private static final long NOTICE = 3 * SECOND + TICK;

    private final Scenario scenario;
    private @Nullable Drill drill;
    private boolean takenOver;
    private boolean onlyOverloaded;

    private record Drill(FaultKind kind, Jvm victim, long at, long end) {}

    TimeLimits(Scenario scenario) {
        this.scenario = scenario;
    }

    /** Called before the only fault of a run. */
    void drill(FaultKind kind, Jvm victim, long nanos) {
        drill = new Drill(kind, victim, scenario.now(), scenario.now() + nanos);
        boolean led = victim.log().leads();
        long limit = (kind == FaultKind.PAUSE ? PAUSED + MemberDowning.CHECK_MILLIS * MILLI : LOST + TICK) + WORK;
        if (kind == FaultKind.HUNG_DISK) {
            watchDisk(victim, led);
        } else if (!led && nanos > limit && kind != FaultKind.CRASH) { // an election has no limit
            scenario.agenda.after(limit, () -> require(takenOver, "its objects have not moved", limit));
        }
    }

    /** A member needs one tick to see an entry wait, and acts one tick after the limit. */
    private void watchDisk(Jvm victim, boolean led) {
        victim.clock.every(10, () -> {
            long delay = victim.log().diskDelay();
            require(delay <= HUNG_DISK + 2 * TICK, "it runs on with a hung disk", delay);
            boolean handedOver = victim.log().hasHandedOver();
            require(
                    !led
                            || delay == 0
                            || scenario.now() >= victim.machine.hungUntil
                            || (handedOver ? delay >= SLOW_DISK : delay <= SLOW_DISK + 2 * TICK),
                    "the hand-over is early or late",
                    delay);
        });
    }

    void takenOver(Jvm downed) {
        if (drill != null) {
            takenOver = true;
            long waited = scenario.now() - drill.at();
            long least = (drill.kind() == FaultKind.PAUSE ? PAUSED : LOST) - EntityLease.RENEW_MILLIS * MILLI;
            require(downed == drill.victim() && waited >= least, "the objects of " + downed + " have moved", waited);
            scenario.reached(MemberPath.TIMED_TAKEOVER);
        }
    }

    void forbidRestarts() {
        onlyOverloaded = true;
    }

    void restarts(Jvm jvm, String why) {
        scenario.require(!onlyOverloaded, "overload restarts no member", () -> jvm + ": " + why);
        if (drill != null) {
            scenario.require(
                    jvm.machine == drill.victim().machine,
                    "one fault restarts no other member",
                    () -> jvm + ": " + why);
        }
        if (why.startsWith("its disk has not stored")) {
            scenario.reached(MemberPath.RESTART_FOR_A_HUNG_DISK);
            require(
                    jvm.log().diskDelay() >= HUNG_DISK,
                    "it gives its disk up",
                    jvm.log().diskDelay());
        }
    }

    void writeEnded(Jvm jvm, long began, CompletableFuture<Void> write) {
        long took = scenario.now() - began;
        boolean undecided = write.isCompletedExceptionally()
                && write.exceptionNow() instanceof JournalException.Unavailable unavailable
                && unavailable.undecided();
        if (!jvm.clock.wasPausedSince(began) && !jvm.isStopping()) {
            require(undecided ? took == TIMEOUT : took <= TIMEOUT, "a write ends", took);
        }
    }

    void barrierEnded(Jvm jvm, long began, @Nullable Throwable failure) {
        long took = scenario.now() - began;
        require(took <= TIMEOUT || jvm.clock.wasPausedSince(began), "a barrier ends", took);
        if (drill != null
                && drill.kind() == FaultKind.CABLE
                && drill.victim() == jvm
                && began < drill.end()
                && failure != null) {
            long alone = began - drill.at();
            boolean retry = ((ApiException) Failures.cause(failure)).passesSoon();
            require(retry ? alone <= NO_MAJORITY + NOTICE : alone >= NO_MAJORITY, "Retry-After is " + retry, alone);
            if (!retry) {
                scenario.reached(MemberPath.MAJORITY_LOST);
            }
        }
    }

    private void require(boolean holds, String what, long nanos) {
        scenario.require(holds, "time limits", () -> what + " after " + Duration.ofNanos(nanos));
    }
}
