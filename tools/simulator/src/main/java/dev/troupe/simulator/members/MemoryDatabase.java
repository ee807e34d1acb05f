package dev.troupe.simulator.members;

import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.journal.CommittedRow;
import dev.troupe.persistence.journal.NameEnd;
import dev.troupe.persistence.journal.Row;
import dev.troupe.persistence.replication.state.LogCommand;
import dev.troupe.persistence.replication.state.LogPosition;
import dev.troupe.persistence.replication.state.LogRow;
import dev.troupe.persistence.replication.state.MemberStore;
import dev.troupe.protocol.feed.Era;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A model of a member's PostgreSQL, for rows of objects. {@code ITMemberStore} holds it to the real one. */
final class MemoryDatabase {
    /** The states since the last one that is on disk. */
    private final List<Tables> states = new ArrayList<>();

    private int restarts;
    private boolean full;

    /** @param rows in the order of their revisions */
    record Tables(@Nullable LogPosition position, long forgotten, List<Row> rows) {
        static final Tables EMPTY = new Tables(null, 0, List.of());

        long head() {
            return rows.isEmpty() ? 0 : rows.getLast().ordering();
        }

        Tables at(@Nullable LogPosition next) {
            return new Tables(next, forgotten, rows);
        }

        /** With the row that begins an era, and without a position. */
        Tables inEra(long era) {
            List<Row> next = new ArrayList<>(rows);
            next.add(new Row(era * Era.SIZE, "era", era, 0, "", new byte[1]));
            return new Tables(null, forgotten, next);
        }

        /** The value that a node would load. */
        String value(String name) {
            return Entities.found(last(rows, name).map(CommittedRow::of).orElse(null))
                    .value();
        }
    }

    MemoryDatabase(Tables tables) {
        states.add(tables);
    }

    Tables tables() {
        return states.getLast();
    }

    /** That of a member. */
    LogPosition position() {
        return Objects.requireNonNull(tables().position());
    }

    /** A transaction that waits for the disk. */
    void store(Tables next) {
        states.clear();
        states.add(next);
    }

    int restarts() {
        return restarts;
    }

    /** Breaks all connections. */
    void restart() {
        restarts++;
    }

    /** Returns whether transactions were lost. */
    boolean crash(RandomGenerator random) {
        LogPosition before = tables().position();
        states.subList(1 + random.nextInt(states.size()), states.size()).clear();
        restart();
        return !Objects.equals(tables().position(), before);
    }

    void full(boolean now) {
        full = now;
    }

    /** For each name that has rows, the one with the highest sequence number. */
    List<Row> lastRows(Collection<String> names) {
        return names.stream()
                .flatMap(name -> last(tables().rows(), name).stream())
                .toList();
    }

    private static Optional<Row> last(List<Row> rows, String name) {
        return rows.stream()
                .filter(row -> row.persistenceId().equals(name))
                .max(Comparator.comparingLong(Row::sequenceNumber));
    }

    private static NameEnd end(Row row) {
        return new NameEnd(row.ordering(), row.sequenceNumber(), row.payload()[0] == 'D');
    }

    /** Keeps, of the rows up to a revision, the highest of each name; and not even that of a forgotten deletion. */
    void compact(long revision) {
        Tables now = tables();
        Map<String, Row> highest = new HashMap<>();
        now.rows().stream()
                .filter(row -> row.ordering() <= revision)
                .forEach(row -> highest.merge(
                        row.persistenceId(), row, BinaryOperator.maxBy(Comparator.comparingLong(Row::sequenceNumber))));
        List<Row> kept = new ArrayList<>(now.rows());
        kept.removeIf(row -> row.ordering() < revision
                && (row != highest.get(row.persistenceId()) || end(row).isForgotten(now.forgotten())));
        states.add(new Tables(now.position(), now.forgotten(), kept));
    }

    MemberStore connect() {
        return new Session();
    }

    private final class Session implements MemberStore {
        private int connectedAt = restarts;

        private Tables read() throws SQLException {
            requireConnection();
            return tables();
        }

        private void commit(Tables next) throws SQLException {
            if (full) {
                throw new SQLException("No space left on device", "53100");
            }
            states.add(next);
        }

        @Override
        public Optional<LogPosition> position() throws SQLException {
            return Optional.ofNullable(read().position());
        }

        @Override
        public long head() throws SQLException {
            return read().head();
        }

        @Override
        public long forgotten() throws SQLException {
            return read().forgotten();
        }

        @Override
        public Map<String, NameEnd> ends(List<LogRow> rows) throws SQLException {
            requireConnection();
            Map<String, NameEnd> ends = new HashMap<>();
            lastRows(rows.stream().map(LogRow::persistenceId).toList())
                    .forEach(row -> ends.put(row.persistenceId(), end(row)));
            return ends;
        }

        @Override
        public void prepare() throws SQLException {
            requireConnection();
        }

        @Override
        public void append(long head, List<LogRow> rows, LogPosition reached) throws SQLException {
            List<Row> next = new ArrayList<>(read().rows());
            long revision = head;
            for (LogRow row : rows) {
                String name = row.persistenceId();
                boolean keyExists = next.stream()
                        .anyMatch(old -> old.sequenceNumber() == row.sequenceNumber()
                                && old.persistenceId().equals(name));
                NameEnd end = last(next, name).map(MemoryDatabase::end).orElse(NameEnd.NONE);
                if (keyExists || !end.accepts(row.sequenceNumber(), row.payload()[0] == 'C', forgotten())) {
                    throw new SQLException(name + " cannot have the number " + row.sequenceNumber(), UNIQUE_VIOLATION);
                }
                next.add(row.committedAt(++revision, RowCipher.NONE));
            }
            commit(new Tables(reached, forgotten(), next));
        }

        @Override
        public void change(LogCommand command, LogPosition reached) throws SQLException {
            long forgotten = command instanceof LogCommand.Forget(long revision) ? revision : 0;
            commit(new Tables(reached, Math.max(forgotten, forgotten()), tables().rows()));
        }

        @Override
        public void flush(long from, long index) throws SQLException {
            commit(read());
            states.subList(0, states.size() - 1).clear();
        }

        @Override
        public void requireConnection() throws SQLException {
            if (connectedAt != restarts) {
                throw new SQLException("the connection is closed", "08003");
            }
        }

        @Override
        public void close() {
            connectedAt = -1;
        }
    }
}
