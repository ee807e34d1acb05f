package dev.troupe.persistence.journal;

import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.database.Sql;
import dev.troupe.persistence.encryption.RowCipher;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/** All queries on the journal. All calls block. */
public final class JournalReader {
    /** The columns that {@link #row} reads. */
    public static final String ROW =
            "ordering, persistence_id, sequence_number, event_ser_id, event_ser_manifest, event_payload";

    /** The persistence id of the rows that request a drop of history. Their sequence numbers are the heads at their times. */
    public static final String DROP_REQUESTS = "troupe-dropped-history";

    private final Database database;
    private final RowCipher cipher;

    public JournalReader(Database database, RowCipher cipher) {
        this.database = database;
        this.cipher = cipher;
    }

    /** The revision of the newest committed row, 0 for an empty journal. */
    public long head() throws SQLException {
        try (Connection connection = database.pooled()) {
            return head(connection);
        }
    }

    /** As {@link #head()}, on the caller's connection. */
    public static long head(Connection connection) throws SQLException {
        return Sql.number(connection, "SELECT coalesce(max(ordering), 0) FROM event_journal");
    }

    /**
     * Watches cannot resume below this revision: earlier ones are compacted or dropped, or a restored cluster may have sent them
     * to its clients before. At most the head.
     */
    public static long floor(Connection connection) throws SQLException {
        return Sql.number(
                connection,
                "SELECT greatest(compacted,"
                        + " (SELECT max(sequence_number) FROM event_journal WHERE persistence_id = '" + DROP_REQUESTS
                        + "'),"
                        + " (SELECT coalesce(max(marker), 0) FROM troupe_restoration)) FROM troupe_history");
    }

    /** The first {@code limit} rows with {@code after < ordering <= upTo}, in order. */
    public List<Row> rows(long after, long upTo, int limit) throws SQLException {
        try (Connection connection = database.pooled()) {
            return rows(connection, cipher, after, upTo, limit);
        }
    }

    static List<Row> rows(Connection connection, RowCipher cipher, long after, long upTo, int limit)
            throws SQLException {
        String sql =
                "SELECT " + ROW + " FROM event_journal WHERE ordering > ? AND ordering <= ? ORDER BY ordering LIMIT ?";
        return Sql.rows(connection, sql, result -> row(result, cipher), after, upTo, limit);
    }

    /** The last row of each of these names, if it has any, in no order. */
    public List<Row> lastRows(Collection<String> names) throws SQLException {
        String sql = "SELECT last.* FROM unnest(?::text[]) AS name"
                + " CROSS JOIN LATERAL (SELECT " + ROW + " FROM event_journal WHERE persistence_id = name"
                + " ORDER BY sequence_number DESC LIMIT 1) last";
        try (Connection connection = database.pooled()) {
            return Sql.rows(connection, sql, this::row, connection.createArrayOf("text", names.toArray()));
        }
    }

    /** A consistent snapshot of the journal, for long operations. */
    public Snapshot snapshot() throws SQLException {
        return Snapshot.open(database, cipher);
    }

    /** The events of one persistent actor that are not deleted, in sequence; at most {@code max}. */
    public List<StoredEvent> events(String persistenceId, long from, long to, long max) throws SQLException {
        String sql = "SELECT " + ROW
                + ", writer, write_timestamp, adapter_manifest FROM event_journal WHERE persistence_id = ?"
                + " AND sequence_number BETWEEN ? AND ? AND NOT deleted ORDER BY sequence_number LIMIT ?";
        try (Connection connection = database.pooled()) {
            return Sql.rows(connection, sql, this::event, persistenceId, from, to, max);
        }
    }

    private StoredEvent event(ResultSet result) throws SQLException {
        String adapter = Objects.requireNonNullElse(result.getString("adapter_manifest"), "");
        return new StoredEvent(row(result), result.getString("writer"), result.getLong("write_timestamp"), adapter);
    }

    /**
     * Deletes the events of one persistent actor up to a sequence number. The last of them is only marked as deleted:
     * the newest row of an actor must stay, since the next sequence number and revision depend on it.
     */
    public static void deleteEvents(Connection connection, String persistenceId, long to) throws SQLException {
        Sql.run(
                connection,
                "UPDATE event_journal SET deleted = true WHERE persistence_id = ? AND sequence_number ="
                        + " (SELECT max(sequence_number) FROM event_journal WHERE persistence_id = ?"
                        + " AND sequence_number <= ?)",
                persistenceId,
                persistenceId,
                to);
        Sql.run(
                connection,
                "DELETE FROM event_journal WHERE persistence_id = ? AND sequence_number <"
                        + " (SELECT max(sequence_number) FROM event_journal WHERE persistence_id = ?"
                        + " AND sequence_number <= ?)",
                persistenceId,
                persistenceId,
                to);
    }

    /**
     * A row and how it is stored.
     *
     * @param manifest the stored manifest, which tells how the payload is encrypted
     */
    public record Stored(Row row, String manifest) {}

    /** The row with this revision, if it exists. */
    public List<Stored> stored(Connection connection, long revision) throws SQLException {
        String sql = "SELECT " + ROW + " FROM event_journal WHERE ordering = ?";
        return Sql.rows(
                connection, sql, result -> new Stored(row(result), result.getString("event_ser_manifest")), revision);
    }

    /** The row at the current position of a query for the columns {@link #ROW}. */
    public Row row(ResultSet result) throws SQLException {
        return row(result, cipher);
    }

    static Row row(ResultSet result, RowCipher cipher) throws SQLException {
        String persistenceId = result.getString("persistence_id");
        long sequenceNumber = result.getLong("sequence_number");
        RowCipher.Stored original = cipher.decrypt(
                persistenceId,
                sequenceNumber,
                new RowCipher.Stored(result.getString("event_ser_manifest"), result.getBytes("event_payload")));
        return new Row(
                result.getLong("ordering"),
                persistenceId,
                sequenceNumber,
                result.getInt("event_ser_id"),
                original.manifest(),
                original.payload());
    }
}
