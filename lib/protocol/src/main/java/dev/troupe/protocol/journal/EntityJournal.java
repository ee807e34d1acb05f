package dev.troupe.protocol.journal;

import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The plugins for Pekko Persistence that entities use, and what they can ask the journal beside Pekko's protocol. */
public interface EntityJournal {
    /** The journal plugin. It sets the revision of a {@link JournalEntry} before it acknowledges the write. */
    String JOURNAL_PLUGIN = "troupe.journal";

    /** The snapshot store. Its snapshot is the {@link ObjectState} after the last entry. */
    String SNAPSHOT_PLUGIN = "troupe.object-store";

    /**
     * Lets the next recovery of an entity find nothing without a query, if nothing in this node's memory speaks against
     * that. If the name does have entries, the first write fails as {@link Outdated}.
     *
     * @param path the path of the object's key
     * @return whether the recovery will do so
     */
    boolean assumeNew(String path);

    /** Why a write would fail right now without an attempt; null if the journal would try it. */
    @Nullable
    RuntimeException outage();

    /**
     * Returns the error with which the journal refuses an entry for lack of space: 429 if its writer is throttled, 507
     * if the disk or the heap is full. Otherwise it returns null and counts the entry as written.
     *
     * @param before the object that the entry changes; null for a creation
     */
    default @Nullable ApiException refusal(@Nullable StoredObject before, JournalEntry entry) {
        return null;
    }

    /** The objects that exist, but whose last row this node cannot decode. */
    default Set<ResourceKey> unreadable() {
        return Set.of();
    }

    /** The failure of a write that has stored nothing, because its number does not follow the object's last one. */
    interface Outdated {}

    /** The failure of a write that the journal has not confirmed. With a failure of an unknown kind, the write may be stored. */
    interface Unconfirmed {
        /** Whether the write may be stored, now or later. */
        boolean undecided();
    }

    /** The failure of a write that the database will never accept. */
    interface Permanent {}
}
