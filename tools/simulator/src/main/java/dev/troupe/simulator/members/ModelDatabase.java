package dev.troupe.simulator.members;

import dev.troupe.persistence.database.Migrations;
import dev.troupe.persistence.replication.state.LogPosition;
import dev.troupe.persistence.replication.state.MemberDatabase;
import dev.troupe.persistence.replication.state.MemberStore;
import dev.troupe.simulator.members.MemoryDatabase.Tables;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** What a node does with its {@link MemoryDatabase} as a whole. */
final class ModelDatabase implements MemberDatabase {
    private static final int PAGES = 3;
    private static final long BYTES = 1 << 30;

    final MemoryDatabase memory = new MemoryDatabase(Tables.EMPTY);
    int schema = Migrations.FORGETS;
    int finished;

    /** Whether its disk has no room for two databases. */
    boolean tight;

    private final Scenario scenario;
    private final ControlMachine machine;

    ModelDatabase(Scenario scenario, ControlMachine machine) {
        this.scenario = scenario;
        this.machine = machine;
    }

    void change(UnaryOperator<Tables> how) throws SQLException {
        machine.step();
        if (machine.isFull()) {
            throw new SQLException("No space left on device", "53100");
        }
        memory.store(how.apply(memory.tables()));
    }

    @Override
    public Optional<LogPosition> position() {
        return Optional.ofNullable(memory.tables().position());
    }

    @Override
    public long head() {
        return memory.tables().head();
    }

    @Override
    public int schema() {
        return schema;
    }

    @Override
    public int finishedSchema() {
        return finished;
    }

    @Override
    public MemberStore openStore() {
        return memory.connect();
    }

    @Override
    public Copy openCopy() {
        byte[] page = scenario.asBytes(memory.tables());
        return new Copy() {
            private int pages;

            @Override
            public byte[] next() {
                pages++;
                return page;
            }

            @Override
            public boolean isComplete() {
                return pages == PAGES;
            }

            @Override
            public void close() {
                // It holds nothing.
            }
        };
    }

    @Override
    public void replace(Pages pages) throws SQLException, IOException {
        for (int page = 1; page < PAGES; page++) {
            pages.next();
            machine.step();
        }
        Tables copy = scenario.tables(pages.next());
        change(_ -> copy);
        scenario.trace(() ->
                machine + " has copied the entries up to " + memory.position().index());
    }

    @Override
    public void beginAt(LogPosition position) throws SQLException {
        change(tables -> tables.at(position));
        scenario.founded(machine);
    }

    @Override
    public void clearPosition() throws SQLException {
        change(tables -> tables.at(null));
    }

    @Override
    public void endEra(long era) throws SQLException {
        change(tables -> tables.inEra(era + 1));
    }

    @Override
    public void clearJournal() throws SQLException {
        scenario.reached(MemberPath.NO_ROOM_FOR_TWO_DATABASES);
        change(_ -> Tables.EMPTY);
    }

    @Override
    public long neededBytes() {
        return BYTES;
    }

    @Override
    public long takenBytes() {
        return head() > 0 ? BYTES : 0;
    }

    @Override
    public long freeBytes() {
        return (tight ? 2 : 3) * BYTES - takenBytes();
    }
}
