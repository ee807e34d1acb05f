package dev.troupe.resource;

import dev.troupe.api.ApiException;
import dev.troupe.protocol.journal.EntityJournal;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.node.NodeLease;
import dev.troupe.protocol.object.StoredObject;
import java.time.InstantSource;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies that all entities of a node share.
 *
 * @param kinds finds a kind as it is now; null for one that this node does not know
 * @param lease entities answer only while it is valid; afterwards another node may have changed their objects
 */
record EntityHost(
        Function<String, @Nullable ActiveKind> kinds,
        EntityJournal journal,
        NodeLease lease,
        InstantSource clock,
        WriteResponseCache executed,
        ReadableObjects readable) {
    EntityHost(
            Function<String, @Nullable ActiveKind> kinds, EntityJournal journal, NodeLease lease, InstantSource clock) {
        this(kinds, journal, lease, clock, new WriteResponseCache(), new ReadableObjects(lease));
    }

    /**
     * Returns why a valid entry may not be written now, or null.
     *
     * @param before the object that the entry changes; null for a creation
     */
    @Nullable
    ApiException refusal(ObjectCommand.Write write, @Nullable StoredObject before, JournalEntry entry) {
        ApiException premature = new AbsenceGuard(this::kindOf).refusal(write.unreadable(), before, entry);
        return premature != null ? premature : journal.refusal(before, entry);
    }

    private @Nullable String kindOf(String resource) {
        ActiveKind kind = kinds.apply(resource);
        return kind == null ? null : kind.definition().kind();
    }
}
