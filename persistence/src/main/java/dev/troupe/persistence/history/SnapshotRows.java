package dev.troupe.persistence.history;

import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.journal.JournalReader;
import dev.troupe.persistence.journal.Row;
import dev.troupe.persistence.journal.Snapshot;
import dev.troupe.protocol.history.JournalRows;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads single rows from a snapshot. */
record SnapshotRows(Snapshot snapshot) implements JournalRows {
    private static final String AT = "SELECT " + JournalReader.ROW + " FROM event_journal WHERE ordering = ?";
    private static final String LAST = "SELECT " + JournalReader.ROW + " FROM event_journal"
            + " WHERE persistence_id = ? AND sequence_number <= ? ORDER BY sequence_number DESC LIMIT 1";

    @Override
    public Optional<Numbered> at(long revision) {
        return read(AT, List.of(revision));
    }

    @Override
    public Optional<Numbered> last(ResourceKey key, long number) {
        return read(LAST, List.of(key.path(), number));
    }

    private Optional<Numbered> read(String sql, List<?> parameters) {
        List<Row> rows = new ArrayList<>();
        try {
            snapshot.read(sql, parameters, result -> rows.add(snapshot.row(result)));
        } catch (SQLException e) {
            throw JournalHistory.unavailable(e);
        }
        return rows.stream()
                .filter(Row::isEntry)
                .findFirst()
                .map(row -> new Numbered(row.sequenceNumber(), row.entry()));
    }
}
