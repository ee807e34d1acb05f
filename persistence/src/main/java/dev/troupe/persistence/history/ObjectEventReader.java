package dev.troupe.persistence.history;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.journal.EntrySerializer;
import dev.troupe.persistence.journal.Snapshot;
import dev.troupe.protocol.history.RevisionRange;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.SalvagedEntries;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.stream.javadsl.Sink;

/**
 * Reads the entries of one object with the read journal of Pekko Persistence JDBC, which starts at the first call.
 *
 * <p>The read journal knows no snapshots, sizes or gaps. So the caller's snapshot lists the rows first. This keeps each
 * query small in bytes, and shows if a compaction has deleted rows meanwhile.
 */
public final class ObjectEventReader {
    /** At most the read journal's {@code max-buffer-size}: it stops at a gap after its first query. */
    private static final int QUERY_ROWS = 50;

    private static final long QUERY_BYTES = 8L * 1024 * 1024;
    private static final String ROWS =
            "SELECT sequence_number, ordering, octet_length(event_payload) FROM event_journal"
                    + " WHERE event_ser_id = ? AND persistence_id = ? AND sequence_number > ? AND sequence_number <= ?"
                    + " ORDER BY sequence_number LIMIT ?";

    private final ActorSystem<?> system;
    private final RowCipher cipher;

    public ObjectEventReader(ActorSystem<?> system, RowCipher cipher) {
        this.system = system;
        this.cipher = cipher;
    }

    private record Listed(long sequenceNumber, long revision, long bytes) {}

    /** Reads the entries of the object with this name in a range of revisions, in order. */
    void read(Snapshot snapshot, String name, RevisionRange range, Consumer<JournalEntry> each) throws SQLException {
        long after = SequenceIndex.at(snapshot, name, range.after());
        long end = SequenceIndex.at(snapshot, name, range.upTo());
        for (List<Listed> rows = next(snapshot, name, after, end);
                !rows.isEmpty();
                rows = next(snapshot, name, rows.getLast().sequenceNumber(), end)) {
            List<EventEnvelope> events =
                    query(name, rows.getFirst().sequenceNumber(), rows.getLast().sequenceNumber());
            if (!events.stream()
                    .map(ObjectEventReader::revision)
                    .toList()
                    .equals(rows.stream().map(Listed::revision).toList())) {
                throw ApiException.unavailable("the history of " + name + " was compacted while it was read", 1);
            }
            for (EventEnvelope event : events) {
                each.accept(entry(event));
            }
        }
    }

    /** The rows of the next query. */
    private static List<Listed> next(Snapshot snapshot, String name, long after, long end) throws SQLException {
        List<Listed> rows = new ArrayList<>();
        snapshot.read(
                ROWS,
                List.of(EntrySerializer.IDENTIFIER, name, after, end, QUERY_ROWS),
                row -> rows.add(new Listed(row.getLong(1), row.getLong(2), row.getLong(3))));
        int count = 0;
        for (long bytes = 0; count < rows.size() && bytes < QUERY_BYTES; count++) {
            bytes += rows.get(count).bytes();
        }
        return rows.subList(0, count);
    }

    private List<EventEnvelope> query(String name, long from, long to) throws SQLException {
        try {
            return PersistenceQuery.get(system)
                    .getReadJournalFor(JdbcReadJournal.class, JdbcReadJournal.Identifier())
                    .currentEventsByPersistenceId(name, from, to)
                    .runWith(Sink.<EventEnvelope>seq(), system)
                    .toCompletableFuture()
                    .join();
        } catch (CompletionException e) {
            if (Failures.cause(e) instanceof SQLException database) {
                throw database;
            }
            throw e;
        }
    }

    private JournalEntry entry(EventEnvelope event) throws SQLException {
        JournalEntry entry;
        if (event.event() instanceof RowCipher.Stored stored) {
            RowCipher.Stored plain = cipher.decrypt(event.persistenceId(), event.sequenceNr(), stored);
            entry = SalvagedEntries.entry(event.persistenceId(), plain.payload(), plain.manifest());
        } else {
            entry = (JournalEntry) event.event();
        }
        entry.committedAt(revision(event));
        return entry;
    }

    private static long revision(EventEnvelope event) {
        return ((Sequence) event.offset()).value();
    }
}
