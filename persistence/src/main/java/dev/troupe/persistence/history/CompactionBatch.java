package dev.troupe.persistence.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.persistence.database.Sql;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.journal.EntrySerializer;
import dev.troupe.persistence.journal.JournalReader;
import dev.troupe.persistence.journal.Row;
import dev.troupe.protocol.journal.EntryCodec;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.ObjectEvent;
import dev.troupe.protocol.object.StoredObject;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/**
 * One transaction of compaction. It processes the next rows in revision order and deletes all earlier rows of their
 * objects. For a deletion it keeps the row without the object's content: its numbers are needed when the name is used
 * again.
 */
final class CompactionBatch {
    /**
     * The approximate limit on the bytes that one transaction deletes, because PostgreSQL first writes as many to its
     * write-ahead log.
     */
    static final long MAX_BYTES = 4 * 1024 * 1024;

    private static final String SUPERSEDE = """
            WITH next AS (
              SELECT ordering, persistence_id, sequence_number, pg_column_size(event_payload) AS bytes FROM event_journal
               WHERE ordering > ? AND ordering <= ? AND event_ser_id = ? ORDER BY ordering LIMIT ?),
            looked AS (
              SELECT * FROM (SELECT *, sum(bytes) OVER (ORDER BY ordering) - bytes AS before FROM next) summed
               WHERE before < ?),
            last AS (
              SELECT persistence_id, max(sequence_number) AS sequence_number FROM looked GROUP BY persistence_id),
            gone AS (
              DELETE FROM event_journal old USING last
               WHERE old.persistence_id = last.persistence_id AND old.sequence_number < last.sequence_number
              RETURNING old.ordering)
            SELECT (SELECT count(*) FROM next), (SELECT max(ordering) FROM looked), (SELECT count(*) FROM gone),
                   (SELECT count(*) FROM looked)""";
    private static final String DELETIONS = "SELECT " + JournalReader.ROW + " FROM event_journal"
            + " WHERE ordering > ? AND ordering <= ? AND event_ser_id = ?"
            + " AND substring(event_payload FROM 1 FOR 1) = 'D'::bytea";

    private static final List<String> REMAINING_METADATA = List.of("name", "namespace", "uid");

    private final Connection connection;
    private final JournalReader reader;
    private final long compacted;

    CompactionBatch(Connection connection, JournalReader reader, long compacted) {
        this.connection = connection;
        this.reader = reader;
        this.compacted = compacted;
    }

    /**
     * The result of a batch.
     *
     * @param swept compaction is complete up to this revision
     */
    record Done(long swept, long deleted) {}

    /** Processes the next {@code rows} rows after {@code swept}; the caller commits. */
    Done run(long swept, int rows) throws SQLException {
        long next = compacted;
        long deleted;
        try (PreparedStatement statement = connection.prepareStatement(SUPERSEDE)) {
            statement.setLong(1, swept);
            statement.setLong(2, compacted);
            statement.setInt(3, EntrySerializer.IDENTIFIER);
            statement.setInt(4, rows);
            statement.setLong(5, MAX_BYTES);
            try (ResultSet result = statement.executeQuery()) {
                result.next();
                if (result.getLong(1) == rows || result.getLong(4) < result.getLong(1)) {
                    next = result.getLong(2);
                }
                deleted = result.getLong(3);
            }
        }
        emptyDeletions(swept, next);
        Sql.run(connection, "UPDATE troupe_history SET swept = ?", next);
        return new Done(next, deleted);
    }

    /** Removes the content from the deletions with {@code after < revision <= upTo}. */
    void emptyDeletions(long after, long upTo) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(DELETIONS);
                PreparedStatement update = connection.prepareStatement(
                        "UPDATE event_journal SET event_payload = ?, event_ser_manifest = ? WHERE ordering = ?")) {
            query.setLong(1, after);
            query.setLong(2, upTo);
            query.setInt(3, EntrySerializer.IDENTIFIER);
            try (ResultSet result = query.executeQuery()) {
                while (result.next()) {
                    Row row = reader.row(result);
                    update.setBytes(1, EntryCodec.encode(remains(row.entry())));
                    update.setString(
                            2,
                            row.persistenceId().startsWith(RowCipher.SECRETS) ? EntryCodec.ERASED : EntryCodec.VERSION);
                    update.setLong(3, row.ordering());
                    update.addBatch();
                }
            }
            update.executeBatch();
        }
    }

    /** A deletion entry without the object's content. */
    static JournalEntry remains(JournalEntry deletion) {
        ObjectNode last = deletion.object().tree();
        ObjectNode tree = Json.object();
        tree.set("apiVersion", last.get("apiVersion"));
        tree.set("kind", last.get("kind"));
        ObjectNode metadata = tree.putObject("metadata");
        for (String field : REMAINING_METADATA) {
            if (last.path("metadata").has(field)) {
                metadata.set(field, last.path("metadata").get(field));
            }
        }
        ObjectEvent event = deletion.event();
        return new JournalEntry(
                deletion.type(),
                new ObjectEvent(event.facts(), null, event.by(), event.verb(), event.at()),
                StoredObject.of(deletion.key(), tree));
    }
}
