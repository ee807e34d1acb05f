package dev.troupe.persistence.journal;

import dev.troupe.protocol.journal.EntryCodec;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.SalvagedEntries;
import org.jspecify.annotations.Nullable;

/**
 * One row of the journal, as stored and as sent to the feeds of other nodes.
 *
 * @param ordering its revision
 * @param serializerId the Pekko serializer of the payload
 * @param manifest the manifest that this serializer needs to read the payload
 */
public record Row(
        long ordering, String persistenceId, long sequenceNumber, int serializerId, String manifest, byte[] payload) {

    /** Whether this row is about an API object. Other persistent actors have rows in the same journal. */
    public boolean isEntry() {
        return serializerId == EntrySerializer.IDENTIFIER;
    }

    /** The entry of a row about an API object, with placeholders for its damaged parts. */
    public JournalEntry entry() {
        JournalEntry entry = SalvagedEntries.entry(persistenceId, payload, manifest);
        entry.committedAt(ordering);
        return entry;
    }

    /** The span that caused the write; null if it is not traced. */
    public @Nullable String traceparent() {
        return isEntry() ? EntryCodec.traceparent(payload) : null;
    }
}
