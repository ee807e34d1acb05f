package dev.troupe.protocol.journal;

import dev.troupe.protocol.object.StoredObject;
import org.jspecify.annotations.Nullable;

/**
 * The state of an entity: the object after its last entry. Pekko computes the state before the commit, when the revision is
 * not known yet, so the journal sets it here later. Unlike the entry, the state does not keep the event in memory.
 */
public final class ObjectState {
    /** The state before the first entry, and after a deletion. */
    public static final ObjectState ABSENT = new ObjectState(null);

    private volatile @Nullable StoredObject object;

    private ObjectState(@Nullable StoredObject object) {
        this.object = object;
    }

    /** The state of an existing object. */
    public static ObjectState of(StoredObject object) {
        return new ObjectState(object);
    }

    /** Returns the object, or null if it does not exist. */
    public @Nullable StoredObject object() {
        return object;
    }

    void committed(StoredObject withRevision) {
        object = withRevision;
    }
}
