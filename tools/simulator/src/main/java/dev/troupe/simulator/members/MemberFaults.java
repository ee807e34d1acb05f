package dev.troupe.simulator.members;

import static dev.troupe.simulator.members.Agenda.MILLI;
import static dev.troupe.simulator.members.Agenda.SECOND;

import dev.troupe.consistencytests.fault.FaultKind;
import dev.troupe.persistence.replication.MemberFiles.MemberIdentity;
import dev.troupe.persistence.replication.plan.Roles;
import dev.troupe.persistence.replication.state.LogCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** The faults of a run: those of {@code troupe chaos}, damaged logs, and the work of operators. Each run has its own few kinds. */
final class MemberFaults {
    private static final long PERIOD = 18 * SECOND;
    private static final long DRILL_AT = 9 * SECOND;
    private static final int MAX_FAULTS = 9;
    private static final List<FaultKind> DRILLS =
            List.of(FaultKind.POWER_CUT, FaultKind.CRASH, FaultKind.PAUSE, FaultKind.CABLE, FaultKind.HUNG_DISK);

    private final Scenario scenario;

    /** The members whose removal was asked for. */
    private final Set<String> leaving = new HashSet<>();

    private long end;

    /** What can happen to a machine, for some time. */
    private record Kind(String name, Effect effect) {}

    @FunctionalInterface
    private interface Effect {
        void on(ControlMachine machine, long nanos, RandomGenerator random);
    }

    MemberFaults(Scenario scenario) {
        this.scenario = scenario;
    }

    /** Returns the time at which the last fault is over. */
    long schedule() {
        RandomGenerator random = scenario.run.random("faults");
        end = new Overload(scenario).schedule();
        if (scenario.limits.drill() && end > 0) {
            return end;
        }
        if (scenario.limits.drill()) {
            FaultKind kind = DRILLS.get(random.nextInt(DRILLS.size()));
            schedule(0, DRILL_AT, new Kind(kind.name(), (machine, nanos, own) -> {
                scenario.require(scenario.isHealthy(), "progress", () -> "the cluster has not formed");
                scenario.timeLimits.drill(kind, Objects.requireNonNull(machine.jvm), nanos);
                inject(kind, machine, nanos, own);
            }));
            return end;
        }
        List<Kind> kinds = new ArrayList<>();
        for (FaultKind kind : EnumSet.complementOf(EnumSet.of(FaultKind.DATABASE_UNREACHABLE))) {
            kinds.add(new Kind(kind.name(), (machine, nanos, own) -> inject(kind, machine, nanos, own)));
        }
        kinds.add(new Kind("STOP", (machine, _, _) -> machine.stop()));
        kinds.add(new Kind(
                "DAMAGED_LOG",
                (machine, nanos, _) ->
                        lose(machine, nanos, MemberPath.DAMAGED_LOG, () -> machine.files.damaged = true)));
        kinds.add(new Kind(
                "LOST_LOG", (machine, nanos, _) -> lose(machine, nanos, MemberPath.DAMAGED_LOG, machine.files::lose)));
        kinds.add(new Kind("UPGRADE", (_, nanos, own) -> scenario.upgrade.begin(nanos, own)));
        kinds.add(new Kind("RECOVERY", (machine, _, _) -> scenario.disasters.recover(machine)));
        kinds.add(new Kind("REMOVAL", (machine, _, own) -> remove(machine, own)));
        Collections.shuffle(kinds, random);
        if (scenario.limits.backups()) {
            kinds.add(1, new Kind("RESTORATION", (machine, _, _) -> scenario.disasters.restore(machine)));
        }
        int mix = 1 + random.nextInt(5);
        long at = 0;
        for (int number = random.nextInt(2, MAX_FAULTS); number > 0; number--) {
            // Half of them hit while the cluster deals with the one before.
            at = at > 0 && random.nextBoolean() ? at + random.nextLong(2 * SECOND) : random.nextLong(PERIOD);
            schedule(number, at, kinds.get(random.nextInt(mix)));
        }
        if (random.nextInt(3) == 0 && scenario.run.fault(0, Duration.ZERO, "starts are interrupted")) {
            scenario.machines.forEach(machine -> machine.fragileUntil = end);
        }
        return end;
    }

    private void schedule(int number, long at, Kind kind) {
        RandomGenerator random = scenario.run.random("fault " + number);
        boolean lasts = random.nextInt(scenario.limits.drill() ? 2 : 8) == 0;
        long nanos = lasts ? random.nextLong(18 * SECOND, 24 * SECOND) : random.nextLong(SECOND / 10, 7 * SECOND);
        end = Math.max(end, at + nanos);
        scenario.agenda.after(at, () -> {
            ControlMachine any = scenario.anyMachine(random);
            ControlMachine machine = random.nextInt(3) > 0
                    ? any
                    : scenario.jvms()
                            .filter(jvm -> jvm.log().leads())
                            .map(jvm -> jvm.machine)
                            .findFirst()
                            .orElse(any);
            String text = kind.name() + " of " + machine.settings.name() + " for " + nanos / MILLI + " ms";
            if (scenario.run.fault(number, Duration.ofNanos(at), text)) {
                kind.effect().on(machine, nanos, random);
            }
        });
    }

    private void inject(FaultKind kind, ControlMachine machine, long nanos, RandomGenerator random) {
        int own = machine.number;
        switch (kind) {
            case POWER_CUT -> machine.cutPower(nanos);
            case CRASH -> machine.kill();
            case PAUSE -> machine.pause(nanos);
            case CABLE -> cut(nanos, (from, to) -> from == own || to == own);
            case ONE_WAY -> cut(nanos, (_, to) -> to == own && random.nextInt(3) > 0);
            case SPLIT -> cut(nanos, (_, _) -> random.nextInt(4) == 0);
            case DATABASE_RESTART -> machine.restartDatabase(false);
            case DATABASE_CRASH -> machine.restartDatabase(true);
            case FULL_DISK -> machine.fillDisk(nanos);
            case HUNG_DISK -> machine.hungUntil = Math.max(machine.hungUntil, scenario.now() + nanos);
            case WIPED_DISK -> lose(machine, nanos, MemberPath.WIPED_MEMBER, machine::wipe);
            case BLACKOUT -> scenario.machines.forEach(each -> each.cutPower(random.nextLong(nanos)));
            case DATABASE_UNREACHABLE -> throw new IllegalArgumentException("members share no database");
        }
    }

    private void cut(long nanos, BiPredicate<Integer, Integer> which) {
        for (int from = 0; from < scenario.machines.size(); from++) {
            for (int to = 0; to < scenario.machines.size(); to++) {
                if (from != to && which.test(from, to)) {
                    scenario.network.cut(from, to, nanos);
                }
            }
        }
    }

    /** A cluster that loses a majority for good needs {@code troupe recover}, which is a fault of its own. */
    private boolean canLoseAMember() {
        Set<String> intact = scenario.machines.stream()
                .filter(machine -> !machine.files.damaged)
                .map(machine -> machine.files.identity)
                .filter(Objects::nonNull)
                .map(MemberIdentity::id)
                .collect(Collectors.toCollection(HashSet::new));
        intact.removeAll(leaving);
        intact.retainAll(scenario.witness.wanted());
        Roles roles = scenario.witness.roles();
        return roles.voters().size() >= 3
                && !scenario.limits.tight()
                && scenario.disasters.areOver()
                && roles.formerVoters().isEmpty()
                && intact.containsAll(roles.voters())
                && intact.containsAll(roles.listeners());
    }

    private void lose(ControlMachine machine, long nanos, MemberPath path, Runnable loss) {
        machine.cutPower(nanos);
        if (canLoseAMember() && machine.files.identity != null) {
            scenario.reached(path);
            loss.run();
        }
    }

    /** The two calls of {@code MemberRemoval}, on any member. */
    private void remove(ControlMachine machine, RandomGenerator random) {
        MemberIdentity member = machine.files.identity;
        Jvm asked = scenario.anyMachine(random).jvm;
        if (member == null || asked == null || !asked.hasStarted() || !canLoseAMember()) {
            return;
        }
        leaving.add(member.id());
        asked.clock.fork(() -> {
            if (asked.group().canSpare(member.id())) {
                scenario.decide(asked, new LogCommand.Remove(member.id()));
            }
        });
    }
}
