package dev.troupe.protocol.object;

import dev.troupe.api.MessageBudget;
import java.util.List;

/**
 * The response to an accepted write.
 *
 * @param object the resulting object; for a deletion, its last state
 * @param outcome what the write did
 * @param warnings warnings for the client
 */
public record WriteResponse(StoredObject object, Outcome outcome, List<String> warnings) {
    public WriteResponse {
        warnings = MessageBudget.first(warnings);
    }

    /** The effect of a write. */
    public enum Outcome {
        CREATED,
        CHANGED,
        /** The request would change nothing; no row was written. */
        UNCHANGED,
        /** The object was deleted. */
        DELETED,
        /** The object waits for its grace period or its finalizers. */
        DELETING
    }

    /** Returns the same response with the object at another revision. */
    public WriteResponse at(long revision) {
        return new WriteResponse(object.at(revision), outcome, warnings);
    }
}
