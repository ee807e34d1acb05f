package dev.troupe.simulator.members;

import dev.troupe.persistence.replication.LogRemainder;
import dev.troupe.persistence.replication.MemberMachine;
import dev.troupe.persistence.replication.Replication;
import dev.troupe.protocol.feed.Era;
import dev.troupe.simulator.members.MemoryDatabase.Tables;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An operator who follows the runbooks: all control nodes stop, one recovers or is restored, and the others join it again. Other
 * faults go on meanwhile, and a command that they interrupt is repeated.
 */
final class Disasters {
    private final Scenario scenario;
    private @Nullable ControlMachine survivor;
    private @Nullable Tables backup;
    private boolean due;

    /** The revision that the survivor must keep. */
    private long kept;

    Disasters(Scenario scenario) {
        this.scenario = scenario;
    }

    void recover(ControlMachine machine) {
        if (areOver() && machine.files.identity != null && !machine.files.damaged) {
            stopAllBut(machine);
            kept = scenario.witness.committedIn(machine.files.log);
            if (kept > machine.database.head()) {
                scenario.reached(MemberPath.RECOVERY_FROM_THE_LOG);
            }
        }
    }

    void recoverAgain(ControlMachine machine) {
        scenario.reached(MemberPath.INTERRUPTED_RECOVERY);
        survivor = machine;
        due = true;
    }

    void restore(ControlMachine machine) {
        if (areOver() && scenario.shipping.hasPresentEra()) {
            scenario.reached(MemberPath.RESTORATION);
            stopAllBut(machine);
            backup = scenario.shipping.check();
        }
    }

    private void stopAllBut(ControlMachine machine) {
        scenario.machines.forEach(each -> each.cutPower(0));
        survivor = machine;
        due = true;
    }

    boolean keepsStopped(ControlMachine machine) {
        return survivor != null && survivor != machine;
    }

    /** After an interruption the supervisor may start the node before the operator is back. Blocks. */
    void beforeStart(ControlMachine machine, MemberMachine ports) throws IOException, SQLException {
        Tables restored = backup;
        if (!due) {
            return;
        }
        if (restored != null) {
            machine.database.change(_ -> restored.inEra(restored.head() / Era.SIZE + 1));
        } else if (machine.database.position().isPresent()) {
            if (machine.files.isRecovering() && machine.random.nextBoolean()) {
                scenario.require(
                        !new Replication(ports).startsAsMember(),
                        "a half-recovered member does not start",
                        machine::toString);
            }
            long last = new LogRemainder(ports).recover(Path.of("kept"));
            scenario.require(
                    last >= kept && scenario.witness.agrees(machine.database.memory.tables(), kept),
                    "a recovery keeps what its log has",
                    () -> "it ends at " + last + ", and must have " + kept);
        }
        due = false;
        backup = null;
        kept = 0;
    }

    /** Runs {@code troupe rejoin} on the others. */
    void founded(ControlMachine founder) {
        for (ControlMachine other : scenario.machines) {
            if (keepsStopped(other)) {
                other.files.others = List.of(founder.settings.address());
                other.wipe();
            }
            scenario.require(
                    other.files.identity == null, "no second cluster is founded", () -> founder + " beside " + other);
        }
        survivor = null;
    }

    boolean areOver() {
        return survivor == null;
    }
}
