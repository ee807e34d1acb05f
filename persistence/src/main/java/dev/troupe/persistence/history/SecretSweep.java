package dev.troupe.persistence.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.journal.ChunkedReads;
import dev.troupe.persistence.journal.EntrySerializer;
import dev.troupe.persistence.journal.JournalReader;
import dev.troupe.persistence.journal.Row;
import dev.troupe.protocol.history.KeepTimes;
import dev.troupe.protocol.journal.EntryCodec;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.ObjectEvent;
import dev.troupe.protocol.object.StoredObject;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts stored rows of Secrets to their wanted form. Rows of existing Secrets are encrypted with the newest key. Rows
 * up to a deletion contain who changed the Secret and when, but not its content, unless that is still kept. An interrupted
 * sweep can be repeated.
 */
final class SecretSweep {
    static final String COLUMNS = "SELECT ordering, persistence_id, event_ser_manifest,"
            + " substring(event_payload FROM 1 FOR 1) = 'D'::bytea, write_timestamp, sequence_number FROM event_journal WHERE ";
    /** From the newest row on, so that a deletion comes before the rows that it affects. */
    static final String ALL = COLUMNS
            + "starts_with(persistence_id, 'secrets/') AND event_ser_id = ? AND ordering < ? ORDER BY ordering DESC LIMIT ?";

    private static final String NAMED =
            COLUMNS + "persistence_id = ANY(?) AND event_ser_id = ? AND ordering < ? ORDER BY ordering DESC LIMIT ?";
    private static final String UPDATE = "UPDATE event_journal SET event_ser_manifest = ?, event_payload = ?"
            + " WHERE ordering = ? AND event_ser_manifest = ?";

    private final Database database;
    private final JournalReader reader;
    private final RowCipher cipher;
    private final SecretExpiry expiry;
    private long converted;

    SecretSweep(Database database, JournalReader reader, RowCipher cipher, SecretExpiry expiry) {
        this.database = database;
        this.reader = reader;
        this.cipher = cipher;
        this.expiry = expiry;
    }

    /** The deleted Secrets that this sweep has spared, and when each needs the next one. */
    Map<String, Instant> kept() {
        return expiry.kept();
    }

    /** Converts the rows of all Secrets. Returns how many it converted. */
    long run() throws SQLException {
        return run(List.of());
    }

    /** Converts the rows of these Secrets; of all if the collection is empty. */
    long run(Collection<String> persistenceIds) throws SQLException {
        try (Connection connection = database.dedicated()) {
            long[] before = {Long.MAX_VALUE};
            ChunkedReads.read(limit -> {
                Map<Long, Boolean> outdated = new LinkedHashMap<>();
                int rows = 0;
                try (PreparedStatement query = connection.prepareStatement(persistenceIds.isEmpty() ? ALL : NAMED)) {
                    int next = 1;
                    if (!persistenceIds.isEmpty()) {
                        query.setArray(next++, connection.createArrayOf("text", persistenceIds.toArray()));
                    }
                    query.setInt(next++, EntrySerializer.IDENTIFIER);
                    query.setLong(next++, before[0]);
                    query.setInt(next, limit);
                    try (ResultSet result = query.executeQuery()) {
                        while (result.next()) {
                            rows++;
                            before[0] = result.getLong(1);
                            boolean erase = expiry.erases(header(result, reader));
                            String manifest = result.getString(3);
                            if (erase ? !manifest.equals(EntryCodec.ERASED) : !cipher.isCurrent(manifest)) {
                                outdated.put(before[0], erase);
                            }
                        }
                    }
                }
                convert(connection, outdated);
                return rows;
            });
        }
        return converted;
    }

    /** Reads the {@link #COLUMNS}. */
    static SecretExpiry.Header header(ResultSet row, JournalReader reader) throws SQLException {
        boolean isErased = row.getString(3).equals(EntryCodec.ERASED);
        return new SecretExpiry.Header(
                row.getLong(1),
                row.getString(2),
                Instant.ofEpochMilli(row.getLong(5)),
                row.getBoolean(4),
                isErased,
                row.getBoolean(4)
                        && !isErased
                        && isPruned(reader.stored(row.getStatement().getConnection(), row.getLong(1))));
    }

    private static boolean isPruned(List<JournalReader.Stored> deletion) {
        return deletion.stream()
                .map(stored -> stored.row().entry().object().metadata())
                .anyMatch(secret -> !secret.uid().isEmpty()
                        && secret.annotation(KeepTimes.PRUNED).equals(secret.uid()));
    }

    /**
     * Each row is a transaction of its own. Compaction locks rows in another order, so a larger one could deadlock with it.
     *
     * @param rows revisions, and whether to remove their content
     */
    private void convert(Connection connection, Map<Long, Boolean> rows) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(UPDATE)) {
            for (Map.Entry<Long, Boolean> row : rows.entrySet()) {
                boolean done = false;
                while (!done) {
                    done = convert(connection, update, row.getKey(), row.getValue());
                }
            }
        }
    }

    /** Returns false if another sweep has changed the row meanwhile, for example for a new key. */
    private boolean convert(Connection connection, PreparedStatement update, long revision, boolean erase)
            throws SQLException {
        List<JournalReader.Stored> found = reader.stored(connection, revision);
        if (found.isEmpty() || found.getFirst().manifest().equals(EntryCodec.ERASED)) {
            return true;
        }
        RowCipher.Stored wanted = wanted(found.getFirst().row(), erase);
        update.setString(1, wanted.manifest());
        update.setBytes(2, wanted.payload());
        update.setLong(3, revision);
        update.setString(4, found.getFirst().manifest());
        int changed = update.executeUpdate();
        converted += changed;
        return changed > 0;
    }

    private RowCipher.Stored wanted(Row row, boolean erase) {
        return erase
                ? new RowCipher.Stored(EntryCodec.ERASED, EntryCodec.encode(withoutContent(row.entry())))
                : cipher.encrypt(row.persistenceId(), row.sequenceNumber(), row.manifest(), row.payload());
    }

    /** Only the metadata remains. Annotations can contain a copy of the content, from {@code kubectl apply}. */
    static JournalEntry withoutContent(JournalEntry entry) {
        ObjectNode last = entry.object().tree();
        ObjectNode tree = Json.object();
        for (String field : List.of("apiVersion", "kind", "metadata", "type")) {
            if (last.has(field)) {
                tree.set(field, last.get(field));
            }
        }
        if (tree.get("metadata") instanceof ObjectNode metadata) {
            metadata.remove(List.of("annotations", "managedFields"));
        }
        ObjectEvent event = entry.event();
        return new JournalEntry(entry.type(), event.withoutPatch(), StoredObject.of(entry.key(), tree));
    }
}
