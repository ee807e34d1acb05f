package dev.troupe.persistence.history;

import dev.troupe.persistence.journal.EntrySerializer;
import dev.troupe.persistence.journal.JournalReader;
import dev.troupe.persistence.journal.Parts;
import dev.troupe.persistence.journal.Row;
import dev.troupe.persistence.journal.Snapshot;
import dev.troupe.protocol.history.RevisionRange;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;

/** Reads a range of rows of all objects, in order. */
final class Story {
    private static final String ALL = "SELECT " + JournalReader.ROW + " FROM event_journal"
            + " WHERE event_ser_id = ? AND ordering > ? AND ordering <= ? ORDER BY ordering LIMIT ?";

    private final Snapshot snapshot;
    private final RevisionRange span;

    Story(Snapshot snapshot, RevisionRange span) {
        this.snapshot = snapshot;
        this.span = span;
    }

    void read(Consumer<Row> each) throws SQLException {
        long[] last = {span.after()};
        Parts.read(limit ->
                snapshot.read(ALL, List.of(EntrySerializer.IDENTIFIER, last[0], span.upTo(), limit), result -> {
                    Row row = snapshot.row(result);
                    last[0] = row.ordering();
                    each.accept(row);
                }));
    }
}
