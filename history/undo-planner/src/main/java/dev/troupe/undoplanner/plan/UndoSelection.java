package dev.troupe.undoplanner.plan;

import dev.troupe.api.ResourceKey;
import org.jspecify.annotations.Nullable;

/**
 * The changes that are to be undone.
 *
 * @param after the revision before the first one
 * @param upTo the last revision
 * @param user only those of this user; empty for those of all people
 * @param object only those of this object, and what its deletion took with it; null for all objects
 */
public record UndoSelection(
        long after, long upTo, String user, @Nullable ResourceKey object) {

    boolean covers(long revision) {
        return revision > after && revision <= upTo;
    }

    /** Whether a person's change is one of them. */
    boolean covers(ResourceKey key, ObjectVersion change) {
        return covers(change.revision())
                && (user.isEmpty() || user.equals(change.user()))
                && (object == null || object.equals(key));
    }
}
