package dev.troupe.persistence.history;

import dev.troupe.persistence.journal.EntrySerializer;
import dev.troupe.persistence.journal.JournalReader;
import dev.troupe.persistence.journal.Row;
import dev.troupe.persistence.journal.Snapshot;
import dev.troupe.protocol.journal.JournalEntry;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Reads the rows of one object from the newest to the oldest, for as long as the caller wants more. */
final class ReverseEventReader {
    private static final String ROWS = "SELECT " + JournalReader.ROW + " FROM event_journal"
            + " WHERE persistence_id = ? AND sequence_number <= ? AND event_ser_id = ?"
            + " ORDER BY sequence_number DESC LIMIT ?";

    /** Most callers stop early, and rows may be large, so queries begin small. */
    private static final int FIRST_ROWS = 8;

    private static final int MAX_ROWS = 256;
    private static final int QUERY_BYTES = 4 * 1024 * 1024;

    private ReverseEventReader() {}

    static void read(Snapshot snapshot, String name, long upTo, Predicate<JournalEntry> wantsMore) throws SQLException {
        long number = SequenceIndex.at(snapshot, name, upTo);
        int limit = FIRST_ROWS;
        while (number > 0) {
            List<Row> rows = new ArrayList<>();
            snapshot.read(
                    ROWS, List.of(name, number, EntrySerializer.IDENTIFIER, limit), row -> rows.add(snapshot.row(row)));
            int largest = 1;
            for (Row row : rows) {
                if (!wantsMore.test(row.entry())) {
                    return;
                }
                largest = Math.max(largest, row.payload().length);
            }
            number = rows.size() < limit ? 0 : rows.getLast().sequenceNumber() - 1;
            limit = Math.clamp(QUERY_BYTES / largest, 1, Math.min(MAX_ROWS, 2 * limit));
        }
    }
}
