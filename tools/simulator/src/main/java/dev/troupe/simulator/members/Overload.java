package dev.troupe.simulator.members;

import static dev.troupe.simulator.members.Agenda.MILLI;
import static dev.troupe.simulator.members.Agenda.SECOND;

import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/** Slow nodes and full queues. If they are a run's only fault, no member may restart, and stalls of up to 3.5 s cost no lease. */
final class Overload {
    /** As a drill begins after it, all members are old enough to judge each other. */
    private static final long SETTLED = 30 * SECOND;

    private static final long LONGEST = 20 * SECOND;
    private static final long LONGEST_STALL = 9 * SECOND;
    private static final long STALL_WITHIN_A_LEASE = 3500 * MILLI;
    private static final int NUMBER = 10;

    private final Scenario scenario;
    private final RandomGenerator random;
    private final boolean drill;

    Overload(Scenario scenario) {
        this.scenario = scenario;
        this.random = scenario.run.random("overload");
        this.drill = scenario.limits.drill();
    }

    /** Returns the time at which it is over; 0 in most runs, which have none. */
    long schedule() {
        if (random.nextInt(drill ? 3 : 6) > 0) {
            return 0;
        }
        long at = drill ? SETTLED : random.nextLong(LONGEST);
        long end = at + random.nextLong(LONGEST / 4, LONGEST);
        List<ControlMachine> hit = random.nextBoolean() ? scenario.machines : List.of(scenario.anyMachine(random));
        boolean slow = random.nextBoolean();
        scenario.agenda.after(at, () -> {
            String text = (slow ? "SLOW_NODE of " : "FULL_QUEUES of ") + hit + " for " + (end - at) / MILLI + " ms";
            if (scenario.run.fault(NUMBER, Duration.ofNanos(at), text)) {
                if (drill) {
                    scenario.timeLimits.forbidRestarts();
                    scenario.reached(slow ? MemberPath.SLOW_NODES_ALONE : MemberPath.FULL_QUEUES_ALONE);
                }
                if (slow) {
                    stall(hit, random.nextLong(SECOND / 10, SECOND), end);
                } else {
                    hit.forEach(machine -> machine.congestedUntil = end);
                }
            }
        });
        return slow ? end + LONGEST_STALL : end;
    }

    /** The load grows, so each stall is up to twice as long as the one before. */
    private void stall(List<ControlMachine> hit, long nanos, long end) {
        hit.forEach(machine -> machine.pause(nanos));
        if (drill && nanos <= STALL_WITHIN_A_LEASE) {
            scenario.agenda.after(
                    nanos,
                    () -> scenario.jvms()
                            .forEach(jvm -> scenario.require(
                                    jvm.lease.valid(),
                                    "a slow node keeps its lease",
                                    () -> jvm + " after " + Duration.ofNanos(nanos))));
        }
        long next = nanos + random.nextLong(600 * MILLI, SECOND);
        if (scenario.now() + next < end) {
            scenario.agenda.after(
                    next, () -> stall(hit, Math.min(LONGEST_STALL, random.nextLong(nanos, 2 * nanos)), end));
        }
    }
}
