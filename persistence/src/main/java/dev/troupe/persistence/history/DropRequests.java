package dev.troupe.persistence.history;

import dev.troupe.api.Json;
import dev.troupe.persistence.database.Sql;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.journal.JournalReader;
import dev.troupe.persistence.journal.PendingRow;
import dev.troupe.protocol.history.DroppedHistory;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The rows that request a drop of history. As rows of the journal they reach all members, copies and backups, and earlier versions
 * of Troupe store them without looking at them. They are also the record of what is missing (ADR 95).
 */
final class DropRequests {
    private static final String ALL = "SELECT event_payload FROM event_journal WHERE persistence_id = '"
            + JournalReader.DROP_REQUESTS + "' AND sequence_number > %d ORDER BY sequence_number";

    private DropRequests() {}

    /** The requests about history that is not compacted, the oldest first. */
    static List<DroppedHistory> read(Connection connection, long compacted) throws SQLException {
        List<DroppedHistory> requests = new ArrayList<>();
        try {
            for (byte[] payload : Sql.rows(connection, ALL.formatted(compacted), row -> row.getBytes(1))) {
                DroppedHistory request = Json.mapper().readValue(payload, DroppedHistory.class);
                if (request.upTo() > compacted) {
                    requests.add(request);
                }
            }
        } catch (IOException e) {
            throw new SQLException("a row of " + JournalReader.DROP_REQUESTS + " is damaged", e);
        }
        return requests;
    }

    /** @param head the newest revision; as the row's sequence number, it is the one below which no watch resumes */
    static PendingRow row(DroppedHistory request, long head) {
        return new PendingRow(
                JournalReader.DROP_REQUESTS,
                head,
                "troupe",
                System.currentTimeMillis(),
                "",
                Restoration.BYTES_SERIALIZER,
                "",
                Json.write(Json.toTree(request)),
                request);
    }

    /**
     * Writes the requests again that a restoration to an earlier revision has deleted, as far as they are about the restored rows.
     *
     * @param before the requests in the backup
     * @return the resources whose state at that revision may be incomplete
     */
    static List<String> restore(Connection connection, List<DroppedHistory> before, long compacted, long revision)
            throws SQLException {
        List<DroppedHistory> left = read(connection, compacted);
        for (DroppedHistory request : before) {
            if (request.after() < revision && !left.contains(request)) {
                long head = JournalReader.head(connection);
                long upTo = Math.min(request.upTo(), revision);
                PendingRow row =
                        row(new DroppedHistory(request.resource(), request.writers(), request.after(), upTo), head);
                var content = new RowCipher.Stored(row.manifest(), row.payload());
                Restoration.write(
                        connection, head + 1, row.persistenceId(), head, Instant.now(), row.serializerId(), content);
            }
        }
        return before.stream()
                .filter(request -> request.overlaps(revision, revision))
                .map(DroppedHistory::resource)
                .distinct()
                .toList();
    }
}
