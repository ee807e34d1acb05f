package dev.troupe.persistence.history;

import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.journal.ChunkedReads;
import dev.troupe.persistence.journal.EntrySerializer;
import dev.troupe.persistence.journal.JournalReader;
import dev.troupe.persistence.journal.Row;
import dev.troupe.persistence.journal.Snapshot;
import dev.troupe.protocol.history.KeyFilter;
import dev.troupe.protocol.history.ListedEvent;
import dev.troupe.protocol.history.RevisionRange;
import dev.troupe.protocol.journal.JournalEntry;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads a range of rows of all objects, in order. */
final class EventRangeReader {
    private static final String ALL = "SELECT " + JournalReader.ROW + " FROM event_journal"
            + " WHERE event_ser_id = ? AND ordering > ? AND ordering <= ? ORDER BY ordering LIMIT ?";

    private static final String HEADS =
            "SELECT ordering, persistence_id, octet_length(event_payload) FROM event_journal WHERE ";
    private static final String HEADS_IN_RANGE =
            HEADS + "event_ser_id = ? AND ordering > ? AND ordering <= ? ORDER BY ordering LIMIT ?";
    private static final String HEADS_AT = HEADS + "ordering = ANY(?) ORDER BY ordering";
    private static final String ROWS =
            "SELECT " + JournalReader.ROW + " FROM event_journal WHERE ordering = ANY(?) ORDER BY ordering";

    private final Snapshot snapshot;
    private final RevisionRange span;

    EventRangeReader(Snapshot snapshot, RevisionRange span) {
        this.snapshot = snapshot;
        this.span = span;
    }

    void read(Consumer<JournalEntry> each) throws SQLException {
        long[] last = {span.after()};
        ChunkedReads.read(limit ->
                snapshot.read(ALL, List.of(EntrySerializer.IDENTIFIER, last[0], span.upTo(), limit), result -> {
                    Row row = snapshot.row(result);
                    last[0] = row.ordering();
                    each.accept(row.entry());
                }));
    }

    /** Reads the names of the rows first, because most of the time goes into loading and decoding them. */
    void read(KeyFilter wanted, NameIndex index, Consumer<JournalEntry> each) throws SQLException {
        select(wanted, index, heads -> {
            long[] revisions = heads.stream().mapToLong(ListedEvent::revision).toArray();
            if (revisions.length > 0) {
                snapshot.read(
                        ROWS,
                        List.of(revisions),
                        result -> each.accept(snapshot.row(result).entry()));
            }
        });
    }

    /** See {@link dev.troupe.protocol.history.ClusterHistory#listStory}. */
    void list(KeyFilter wanted, NameIndex index, Consumer<ListedEvent> each) throws SQLException {
        select(wanted, index, heads -> heads.forEach(each));
    }

    /** Takes the next few of the selected rows. */
    @FunctionalInterface
    private interface Selected {
        void take(List<ListedEvent> heads) throws SQLException;
    }

    /** Scans the part of the range for which the index has no answer, and then follows the index. */
    private void select(KeyFilter wanted, NameIndex index, Selected selected) throws SQLException {
        Optional<NameIndex.Rows> indexed = wanted.namespaces().isEmpty()
                ? Optional.empty()
                : index.rows(snapshot, wanted.namespaces(), span.after(), span.upTo());
        long scanned = Math.min(span.upTo(), indexed.map(NameIndex.Rows::after).orElse(span.upTo()));
        long[] last = {span.after()};
        ChunkedReads.read(limit -> {
            List<ListedEvent> heads =
                    heads(HEADS_IN_RANGE, List.of(EntrySerializer.IDENTIFIER, last[0], scanned, limit));
            last[0] = heads.isEmpty() ? scanned : heads.getLast().revision();
            selected.take(only(wanted, heads));
            return heads.size();
        });
        if (indexed.isPresent()) {
            follow(indexed.get().revisions(), wanted, selected);
        }
    }

    private void follow(long[] revisions, KeyFilter wanted, Selected selected) throws SQLException {
        int[] done = {0};
        ChunkedReads.read(limit -> {
            long[] part = Arrays.copyOfRange(revisions, done[0], Math.min(revisions.length, done[0] + limit));
            done[0] += part.length;
            selected.take(only(wanted, heads(HEADS_AT, List.of(part))));
            return part.length;
        });
    }

    private List<ListedEvent> heads(String sql, List<?> parameters) throws SQLException {
        List<ListedEvent> heads = new ArrayList<>();
        snapshot.read(
                sql,
                parameters,
                row -> heads.add(new ListedEvent(row.getLong(1), ResourceKey.parse(row.getString(2)), row.getInt(3))));
        return heads;
    }

    private static List<ListedEvent> only(KeyFilter wanted, List<ListedEvent> heads) {
        return heads.stream().filter(head -> wanted.test(head.key())).toList();
    }
}
