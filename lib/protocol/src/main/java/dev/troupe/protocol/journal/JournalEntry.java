package dev.troupe.protocol.journal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import org.jspecify.annotations.Nullable;

/**
 * One row of the journal: the event of an object's entity, and the resulting object. Entities persist these entries and
 * recover from the last one alone.
 *
 * <p>The revision is known only after the commit. The journal fills it in before it acknowledges the write, so
 * {@code thenRun} and {@code thenReply} see it, in the entry and in its {@link #state}.
 */
public final class JournalEntry {
    private final ChangeType type;
    private final ObjectEvent event;
    private final ObjectState state;
    private volatile StoredObject object;
    private volatile @Nullable String traceparent;

    /**
     * Creates an entry that is to be persisted.
     *
     * @param object the object after the change; for {@link ChangeType#DELETED} its last state
     */
    public JournalEntry(ChangeType type, ObjectEvent event, StoredObject object) {
        this.type = type;
        this.event = event;
        this.object = object.revision() == 0 ? object : object.at(0);
        this.state = type == ChangeType.DELETED ? ObjectState.ABSENT : ObjectState.of(this.object);
    }

    public ResourceKey key() {
        return object.key();
    }

    public ChangeType type() {
        return type;
    }

    /** Returns the event that describes what happened. */
    public ObjectEvent event() {
        return event;
    }

    /** Returns the object after the change, with its revision after the commit. */
    public StoredObject object() {
        return object;
    }

    /** Returns the position of this entry in the total order of all entries, or 0 before the commit. */
    public long revision() {
        return object.revision();
    }

    /** Returns the state of the entity after this entry. */
    public ObjectState state() {
        return state;
    }

    /** Returns whether the object exists after this entry. */
    public boolean exists() {
        return type != ChangeType.DELETED;
    }

    /** Returns whether this entry changes nothing but the status, and who manages its fields. */
    public boolean changesOnlyStatus() {
        JsonNode patch = event.mergePatch();
        return exists()
                && patch != null
                && patch.has("status")
                && patch.size() == (patch.has("metadata") ? 2 : 1)
                && patch.path("metadata").size() == (patch.path("metadata").has("managedFields") ? 1 : 0);
    }

    /** Sets the revision. Only the journal calls this. */
    public void committedAt(long revision) {
        if (revision <= 0) {
            throw new IllegalArgumentException("not a revision: " + revision);
        }
        object = object.at(revision);
        if (exists()) {
            state.committed(object);
        }
    }

    /** Returns the span that caused this entry, or null if it is not traced. */
    public @Nullable String traceparent() {
        return traceparent;
    }

    /** Sets the span that caused this entry, and returns the entry. */
    public JournalEntry tracedBy(@Nullable String span) {
        traceparent = span;
        return this;
    }

    @Override
    public String toString() {
        return type + " " + object;
    }
}
