package dev.troupe.simulator.members;

import dev.troupe.persistence.replication.MemberFiles;
import dev.troupe.persistence.replication.MemberFiles.MemberIdentity;
import dev.troupe.persistence.replication.raft.StoredLog;
import dev.troupe.persistence.replication.state.GroupState;
import dev.troupe.persistence.replication.state.LogPosition;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A member's files, in memory. */
final class ModelFiles implements MemberFiles, StoredLog {
    @Nullable
    MemberIdentity identity;

    LogDisk log = new LogDisk();
    boolean damaged;
    List<String> others = List.of();

    private final Scenario scenario;
    private final ControlMachine machine;
    private OptionalLong behind = OptionalLong.empty();
    private boolean recovering;

    ModelFiles(Scenario scenario, ControlMachine machine) {
        this.scenario = scenario;
        this.machine = machine;
    }

    void lose() {
        identity = null;
        log = new LogDisk();
        damaged = false;
        behind = OptionalLong.empty();
        recovering = false;
    }

    @Override
    public Optional<MemberIdentity> identity(GroupState state) {
        return Optional.ofNullable(identity).filter(own -> own.group().equals(state.group()));
    }

    @Override
    public void write(MemberIdentity member) {
        machine.step();
        identity = member;
    }

    @Override
    public StoredLog log(GroupState state) {
        return this;
    }

    @Override
    public OptionalLong behind() {
        return behind;
    }

    @Override
    public void fellBehind(long needed) {
        if (needed == 0) {
            scenario.reached(MemberPath.LATE_ADMISSION);
        }
        behind = OptionalLong.of(needed);
    }

    @Override
    public void caughtUp() {
        machine.step();
        scenario.reached(MemberPath.COPY_AFTER_PURGE);
        behind = OptionalLong.empty();
    }

    @Override
    public void beginRecovery() {
        machine.step();
        recovering = true;
        if (machine.random.nextInt(3) == 0) {
            scenario.agenda.after(0, () -> machine.cutPower(0));
        }
    }

    @Override
    public boolean isRecovering() {
        return recovering;
    }

    @Override
    public List<String> others() {
        return others;
    }

    @Override
    public void others(List<String> addresses) {
        machine.step();
        others = addresses;
    }

    @Override
    public void reset() {
        delete();
    }

    @Override
    public void delete() {
        machine.step();
        identity = null;
        machine.step();
        lose();
    }

    @Override
    public void moveTo(Path target) {
        machine.step();
        lose();
    }

    @Override
    public void read(Consumer<Stored> each) {
        if (!damaged && log.exists()) {
            for (LogDisk.Entry entry : log.after(log.base())) {
                each.accept(new Stored(
                        entry.term(), entry.index(), Objects.requireNonNullElse(entry.command(), new byte[0])));
            }
        }
    }

    @Override
    public Optional<String> damage(long applied) {
        return damaged ? Optional.of("a checksum is wrong") : Optional.empty();
    }

    @Override
    public Optional<String> repair(long applied) {
        return damage(applied);
    }

    @Override
    public byte[] roles() {
        return new byte[0]; // the witness knows them
    }

    @Override
    public void continueAfter(LogPosition copy, byte[] roles) {
        machine.step();
        if (!log.has(new LogDisk.Entry(copy.index(), copy.term(), null, null))) {
            log.continueAfter(copy, scenario.witness.configAt(copy.index()));
        }
    }
}
