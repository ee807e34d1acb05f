package dev.troupe.persistence.replication.state;

import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.database.Migrations;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.journal.EntrySerializer;
import dev.troupe.persistence.journal.ForgottenNames;
import dev.troupe.persistence.journal.JournalReader;
import dev.troupe.persistence.journal.NameEnd;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Applies the log's entries to this member's database: each in one transaction, together with its position. Nothing else adds
 * rows, so all members have the same revisions.
 *
 * <p>Its commits do not wait for the disk, because the log has the entries. So a database that restarts may lose the last ones.
 * That is why an applier has one connection for its whole life: after any failure the node must start again.
 */
public final class Applier implements AutoCloseable {
    private static final String UNIQUE_VIOLATION = "23505";

    private static final String APPEND = """
            WITH appended AS (
              INSERT INTO event_journal (ordering, persistence_id, sequence_number, writer, write_timestamp,
                                         adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
              SELECT ? + n, id, seq, writer, written, adapter, serializer, manifest, payload
                FROM unnest(?::text[], ?::bigint[], ?::text[], ?::bigint[], ?::text[], ?::int[], ?::text[], ?::bytea[])
                     WITH ORDINALITY AS r(id, seq, writer, written, adapter, serializer, manifest, payload, n))
            """ + LogPosition.INSERT;

    private static final String ENDS = """
            SELECT name, last.* FROM unnest(?::text[]) AS name CROSS JOIN LATERAL (
              SELECT ordering, sequence_number, substring(event_payload FROM 1 FOR 1) = 'D'::bytea FROM event_journal
               WHERE persistence_id = name ORDER BY sequence_number DESC LIMIT 1) last""";

    private final Connection connection;
    private volatile LogPosition position;
    private volatile LogPosition flushed;

    /** @throws SQLException if the database is no member's, or not at the position that it names */
    public Applier(Database database) throws SQLException {
        this.connection = database.dedicated();
        try {
            this.position = LogPosition.read(connection)
                    .orElseThrow(() -> new SQLException("the journal in this database is not replicated"));
            this.flushed = position;
            long head = JournalReader.head(connection);
            if (head != position.state().head()) {
                throw new SQLException("the database's newest revision is " + head + ", but the log has brought it to "
                        + position.state().head() + ": something else has changed it. Join this node again");
            }
            execute("SET synchronous_commit = off; SET enable_seqscan = off");
            writeDurably();
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    /** The last entry that has changed the database. */
    public LogPosition position() {
        return position;
    }

    /** The last position that is on disk. The log must keep all later entries. */
    public LogPosition flushed() {
        return flushed;
    }

    /** Applies the next entry. Empty for a repetition, and for an entry of an incarnation that has ended. */
    public synchronized Optional<AppliedEntry> apply(long term, long index, LogEntry entry) throws SQLException {
        GroupState received = position.state().received(entry).orElse(null);
        if (received == null) {
            return Optional.empty();
        }
        long next = received.head() + 1;
        if (entry.command() instanceof LogCommand.Append(var jobs)) {
            Set<Integer> refused = append(new LogPosition(term, index, received), jobs);
            return Optional.of(new AppliedEntry(entry, true, refused, next));
        }
        Optional<GroupState> after = received.after(entry.member(), entry.command());
        LogPosition reached = new LogPosition(term, index, after.orElse(received));
        connection.setAutoCommit(false);
        changeTables(entry.command());
        reached.insert(connection);
        connection.commit();
        connection.setAutoCommit(true);
        position = reached;
        return Optional.of(new AppliedEntry(entry, after.isPresent(), Set.of(), next));
    }

    private void changeTables(LogCommand command) throws SQLException {
        if (command instanceof LogCommand.AddKey key) {
            RowCipher.addNewest(connection, key.id(), key.wrapped(), Instant.ofEpochMilli(key.createdMillis()));
        } else if (command instanceof LogCommand.DeleteEvents(String persistenceId, long to)) {
            JournalReader.deleteEvents(connection, persistenceId, to);
        } else if (command instanceof LogCommand.Forget(long revision)) {
            ForgottenNames.advance(connection, revision);
        } else if (command instanceof LogCommand.FinishUpgrade(int schema)) {
            Migrations.finish(connection, schema);
        }
    }

    /** Refusals are rare. So it first tries all rows in one round trip; the table's trigger makes the same check as {@link #refused}. */
    private Set<Integer> append(LogPosition at, List<List<LogRow>> jobs) throws SQLException {
        List<LogRow> all = AppliedEntry.without(Set.of(), jobs);
        if (all.stream().allMatch(Applier::isOfObject)) {
            try {
                insert(at, all);
                return Set.of();
            } catch (SQLException e) {
                if (!UNIQUE_VIOLATION.equals(e.getSQLState())) {
                    throw e;
                }
            }
        }
        Set<Integer> refused = refused(jobs, ends(all), ForgottenNames.read(connection));
        insert(at, AppliedEntry.without(refused, jobs));
        return refused;
    }

    private static boolean isOfObject(LogRow row) {
        return row.serializerId() == EntrySerializer.IDENTIFIER;
    }

    /** The result does not depend on how far this member has compacted: it keeps the highest row of each name that is not forgotten. */
    private static Set<Integer> refused(List<List<LogRow>> jobs, Map<String, NameEnd> ends, long forgotten) {
        Set<Integer> refused = new HashSet<>();
        // Later writes of a stale entity must not be stored without its earlier ones.
        Set<String> stale = new HashSet<>();
        for (int job = 0; job < jobs.size(); job++) {
            String id = jobs.get(job).getFirst().persistenceId();
            NameEnd last = ends.getOrDefault(id, NameEnd.NONE);
            boolean follows = !stale.contains(id);
            for (LogRow row : jobs.get(job)) {
                follows &= isOfObject(row)
                        ? last.accepts(row.sequenceNumber(), beginsWith(row, 'C'), forgotten)
                        : row.sequenceNumber() > last.number();
                last = new NameEnd(Long.MAX_VALUE, row.sequenceNumber(), beginsWith(row, 'D'));
            }
            if (follows) {
                ends.put(id, last);
            } else {
                stale.add(id);
                refused.add(job);
            }
        }
        return refused;
    }

    private static boolean beginsWith(LogRow row, char type) {
        return row.payload().length > 0 && row.payload()[0] == type;
    }

    private Map<String, NameEnd> ends(List<LogRow> rows) throws SQLException {
        Map<String, NameEnd> ends = new HashMap<>();
        try (PreparedStatement query = connection.prepareStatement(ENDS)) {
            query.setArray(1, column("text", rows, LogRow::persistenceId, String[]::new));
            try (ResultSet result = query.executeQuery()) {
                while (result.next()) {
                    ends.put(
                            result.getString(1),
                            new NameEnd(result.getLong(2), result.getLong(3), result.getBoolean(4)));
                }
            }
        }
        return ends;
    }

    private void insert(LogPosition at, List<LogRow> rows) throws SQLException {
        LogPosition reached = new LogPosition(at.term(), at.index(), at.state().appended(rows));
        try (PreparedStatement insert = connection.prepareStatement(APPEND)) {
            insert.setLong(1, at.state().head());
            insert.setArray(2, column("text", rows, LogRow::persistenceId, String[]::new));
            insert.setArray(3, column("int8", rows, LogRow::sequenceNumber, Long[]::new));
            insert.setArray(4, column("text", rows, LogRow::writer, String[]::new));
            insert.setArray(5, column("int8", rows, LogRow::writtenAtMillis, Long[]::new));
            insert.setArray(6, column("text", rows, LogRow::adapterManifest, String[]::new));
            insert.setArray(7, column("int4", rows, LogRow::serializerId, Integer[]::new));
            insert.setArray(8, column("text", rows, LogRow::manifest, String[]::new));
            insert.setArray(9, column("bytea", rows, LogRow::payload, byte[][]::new));
            reached.bind(insert, 10);
            insert.executeUpdate();
        }
        position = reached;
    }

    private <T> java.sql.Array column(String type, List<LogRow> rows, Function<LogRow, T> value, IntFunction<T[]> array)
            throws SQLException {
        return connection.createArrayOf(type, rows.stream().map(value).toArray(array));
    }

    /** Returns when all applied entries are on disk. */
    public synchronized void flush() throws SQLException {
        if (flushed.index() < position.index()) {
            writeDurably();
        }
    }

    /** A commit waits for the disk only if it has changed something, and then for all earlier commits too. */
    private void writeDurably() throws SQLException {
        connection.setAutoCommit(false);
        execute("SET LOCAL synchronous_commit = on;"
                + " UPDATE troupe_log_position SET term = term WHERE log_index = " + position.index() + ";"
                + " DELETE FROM troupe_log_position WHERE log_index >= "
                + (flushed.index() < position.index() ? flushed.index() : -1) + " AND log_index < " + position.index());
        connection.commit();
        connection.setAutoCommit(true);
        flushed = position;
    }

    /** @throws SQLException if the database has restarted or hangs */
    public synchronized void requireConnection() throws SQLException {
        execute("SELECT 1");
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public synchronized void close() throws SQLException {
        connection.close();
    }
}
