package dev.troupe.protocol.history;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.journal.JournalEntry;
import java.util.Optional;

/** Single rows of one state of the journal. Each call is one look-up in an index, and blocks. */
public interface JournalRows {
    /** @param number the row's position among those with its key, also across deletions */
    record Numbered(long number, JournalEntry entry) {}

    /** The row with this revision; empty if it is compacted, or is none of an object. */
    Optional<Numbered> at(long revision);

    /** The last row of a key whose number is at most this one. */
    Optional<Numbered> last(ResourceKey key, long number);
}
