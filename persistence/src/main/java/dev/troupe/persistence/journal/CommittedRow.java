package dev.troupe.persistence.journal;

import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.EntryCodec;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.SalvagedEntries;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.trace.Tracing;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A committed row in memory, with the object instead of its bytes.
 *
 * @param type the type of the change, or null for a row of another persistent actor, for which only the numbers matter
 * @param object the object that the row stores, or null for a row of another persistent actor
 */
public record CommittedRow(
        long revision,
        String persistenceId,
        long sequenceNumber,
        @Nullable ChangeType type,
        @Nullable StoredObject object) {

    /** Decodes a row from the database or from another node. A damaged one gets a placeholder for its object. */
    public static CommittedRow of(Row row) {
        if (!row.isEntry()) {
            return new CommittedRow(row.ordering(), row.persistenceId(), row.sequenceNumber(), null, null);
        }
        EntryCodec.Change change = SalvagedEntries.change(row.persistenceId(), row.payload(), row.manifest());
        return new CommittedRow(
                row.ordering(),
                row.persistenceId(),
                row.sequenceNumber(),
                change.type(),
                change.object().at(row.ordering()));
    }

    /** A placeholder for a row that compaction has deleted: only its revision is known. */
    public static CommittedRow removed(long revision) {
        return new CommittedRow(revision, "", 0, null, null);
    }

    NameEnd end() {
        return new NameEnd(revision, sequenceNumber, type == ChangeType.DELETED);
    }

    /** Whether this is a placeholder for a deleted row. */
    public boolean isRemoved() {
        return persistenceId.isEmpty();
    }

    /** The rows that this node's own writer has just committed. Sets the revisions of their entries. */
    public static List<CommittedRow> ofOwn(List<PendingRow> rows, long first) {
        List<CommittedRow> committed = new ArrayList<>(rows.size());
        for (PendingRow row : rows) {
            long revision = first + committed.size();
            if (row.event() instanceof JournalEntry entry) {
                entry.committedAt(revision);
                Tracing.committed(revision, entry.traceparent());
            }
            committed.add(of(row, revision));
        }
        return committed;
    }

    private static CommittedRow of(PendingRow row, long revision) {
        return row.event() instanceof JournalEntry entry
                ? new CommittedRow(revision, row.persistenceId(), row.sequenceNumber(), entry.type(), entry.object())
                : new CommittedRow(revision, row.persistenceId(), row.sequenceNumber(), null, null);
    }
}
