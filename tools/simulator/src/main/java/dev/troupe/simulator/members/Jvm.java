package dev.troupe.simulator.members;

import static dev.troupe.simulator.members.Agenda.SECOND;

import dev.troupe.cluster.failover.EntityLease;
import dev.troupe.cluster.failover.MemberDowning;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.journal.CommittedRow;
import dev.troupe.persistence.replication.JournalGroup;
import dev.troupe.persistence.replication.MemberHost;
import dev.troupe.persistence.replication.Replication;
import dev.troupe.persistence.replication.plan.Roles;
import dev.troupe.persistence.replication.raft.LogListener;
import dev.troupe.persistence.replication.raft.MemberLog;
import dev.troupe.persistence.replication.state.GroupState;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** One start of a control node. It has the real member, lease and downing, and gives them the models as their host. */
final class Jvm implements MemberHost {
    private static final long LONGEST_STOP = 10 * SECOND;

    final ControlMachine machine;
    final JvmClock clock;
    final RandomGenerator random;
    final MemoryDatabase database;
    final long uid;
    final EntityLease lease;
    final GossipView gossip;
    final Entities entities;

    private final Scenario scenario;
    private @Nullable ModelLog log;
    private @Nullable JournalGroup group;
    private boolean stopping;
    private String name = "";

    Jvm(Scenario scenario, ControlMachine machine, JvmClock clock) {
        this.scenario = scenario;
        this.machine = machine;
        this.clock = clock;
        this.random = machine.random;
        this.database = machine.database.memory;
        this.uid = random.nextLong(1, Long.MAX_VALUE);
        this.lease = new EntityLease(() -> false, clock::nanoTime);
        this.gossip = new GossipView(scenario, this);
        this.entities = new Entities(scenario, this);
    }

    /** The steps of {@code Failover}, with timers in the place of its actors. A single node founds a group at once. Blocks. */
    void run(Replication replication) throws IOException, SQLException {
        group = replication.startsAsMember() ? replication.resume(this) : replication.found(this, uid);
        name = group.self()
                + '.'
                + Objects.requireNonNull(machine.files.identity).incarnation();
        scenario.trace(() -> this + " starts at " + database.position().index());
        if (!replication.startsAsMember()) {
            gossip.found(group.state().epoch());
        }
        lease.ownOnly();
        while (clock.result(group().barrier()).isEmpty()) {
            clock.park(SECOND / 10);
        }
        lease.vote(group(), Scenario.SCALE);
        clock.every(EntityLease.RENEW_MILLIS, () -> lease.renew(group(), uid, Scenario.SCALE));
        clock.every(MemberDowning.CHECK_MILLIS, new MemberDowning(gossip, group(), lease, Scenario.SCALE)::check);
        gossip.join();
        if (!stopping) {
            group().serving();
            scenario.shipping.start(this);
        }
    }

    JournalGroup group() {
        return Objects.requireNonNull(group);
    }

    ModelLog log() {
        return Objects.requireNonNull(log);
    }

    /** A member that finds itself removed only gives its role up. */
    boolean hasStarted() {
        return group != null;
    }

    boolean isStopping() {
        return stopping;
    }

    @Override
    public MemberLog openLog(String id, GroupState state, LogListener listener) {
        LogDisk disk = machine.files.log;
        if (!disk.exists()) {
            Roles alone = new Roles(Set.of(id), Set.of(), Set.of());
            disk.continueAfter(
                    listener.flushed(),
                    state.members().size() == 1
                            ? new LogDisk.Config(-1, alone, new TreeMap<>(Map.of(id, machine.settings.address())))
                            : LogDisk.Config.UNKNOWN);
        }
        machine.jvm = this;
        log = new ModelLog(scenario, this, disk, id, listener);
        return log;
    }

    @Override
    public RowCipher cipher() {
        return RowCipher.NONE;
    }

    @Override
    public void committed(List<CommittedRow> rows) {
        entities.committed(rows);
    }

    @Override
    public void keyChanged() {
        // No run has Secrets.
    }

    @Override
    public long encryptSecrets() {
        return 0; // no run has Secrets
    }

    @Override
    public void forgotten(long revision) {
        entities.forgotten.decided(revision);
    }

    @Override
    public void compact(long revision) {
        clock.post(random.nextLong(2 * SECOND), () -> database.compact(revision));
    }

    @Override
    public long digest(long revision) {
        throw new UnsupportedOperationException("no run verifies the history");
    }

    @Override
    public void restart(String why) {
        if (!stopping && !clock.hasEnded()) {
            scenario.trace(() -> this + " restarts: " + why);
            scenario.timeLimits.restarts(this, why);
            machine.kill();
        }
    }

    @Override
    public void stop(String why) {
        if (stopping) {
            return;
        }
        stopping = true;
        scenario.trace(() -> this + " stops: " + why);
        clock.fork(() -> {
            gossip.leave();
            long end = scenario.now() + LONGEST_STOP;
            try {
                group().close(() -> scenario.now() > end);
            } catch (IOException | SQLException e) {
                throw new IllegalStateException(e);
            }
            machine.kill();
        });
    }

    @Override
    public void stopsAlready() {
        stopping = true;
    }

    @Override
    public boolean isRestarting() {
        return clock.hasEnded();
    }

    @Override
    public String toString() {
        return name;
    }
}
