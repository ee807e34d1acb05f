package dev.troupe.simulator.members;

import static dev.troupe.simulator.members.Agenda.SECOND;

import dev.troupe.persistence.database.Migrations;
import java.util.random.RandomGenerator;

/** An operator installs a version with a new schema on one machine after the other, and finishes the upgrade on one of them. */
final class SchemaUpgrade {
    private static final int SCHEMA = Migrations.FORGETS + 1;

    private final Scenario scenario;
    private boolean begun;

    SchemaUpgrade(Scenario scenario) {
        this.scenario = scenario;
    }

    /** @param pause between two machines, whether or not the one before is back */
    void begin(long pause, RandomGenerator random) {
        if (begun) {
            return;
        }
        begun = true;
        long each = Math.min(pause, 4 * SECOND);
        for (ControlMachine machine : scenario.machines) {
            scenario.agenda.after(machine.number * each, () -> {
                machine.installed = SCHEMA;
                machine.stop();
            });
        }
        finish(random);
    }

    /** It is repeated, because the machine may be lost. */
    private void finish(RandomGenerator random) {
        scenario.agenda.after(2 * SECOND, () -> finish(random));
        Jvm jvm = scenario.anyMachine(random).jvm;
        if (jvm != null
                && scenario.machines.stream().allMatch(this::isUpgraded)
                && scenario.jvms().noneMatch(other -> other.machine.database.finished == SCHEMA)) {
            jvm.machine.database.finished = SCHEMA;
        }
    }

    /** A machine that was removed does not start, so it never migrates its database. */
    private boolean isUpgraded(ControlMachine machine) {
        boolean member = scenario.witness.state().wanted().stream()
                .anyMatch(each -> each.name().equals(machine.settings.name()));
        return machine.database.schema == SCHEMA || (machine.installed == SCHEMA && !member);
    }

    boolean isOver() {
        boolean finished = scenario.witness.state().finished() == SCHEMA;
        if (finished) {
            scenario.reached(MemberPath.FINISHED_UPGRADE);
        }
        return finished || !begun;
    }
}
