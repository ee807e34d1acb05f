package dev.troupe.persistence.journal;

import dev.troupe.protocol.journal.EntryCodec;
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

    /** The span that caused the write; null if it is not traced. */
    public @Nullable String traceparent() {
        return isEntry() ? EntryCodec.traceparent(payload) : null;
    }
}
