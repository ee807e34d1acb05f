package dev.troupe.protocol.feed;

import dev.troupe.protocol.object.StoredObject;
import org.jspecify.annotations.Nullable;

/**
 * One committed row, seen through the subscriber's filter: an object that stops matching is DELETED, one that starts to
 * match is ADDED.
 *
 * @param object the object after the change; for DELETED its last state, with the revision of the row that ended it
 * @param previous the object before the change; null for ADDED
 */
public record Change(
        Type type, StoredObject object, @Nullable StoredObject previous) {
    /** Kubernetes' watch event types. */
    public enum Type {
        ADDED,
        MODIFIED,
        DELETED
    }

    /** Returns the same change with another form of the object. */
    public Change with(StoredObject other) {
        return new Change(type, other, previous);
    }

    /**
     * Returns whether a restoration has replaced a version by an earlier one. Only a worker that keeps running
     * meanwhile sees that.
     */
    public boolean wentBack() {
        return previous != null && previous.revision() > object.revision();
    }

    public long revision() {
        return object.revision();
    }
}
