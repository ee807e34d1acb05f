package dev.troupe.protocol.history;

import java.util.List;

/**
 * A part of the history in which changes of noisy writers were dropped. The journal stores it as JSON, so its fields must stay.
 *
 * @param resource the resource of the dropped rows, such as {@code deployments.apps}
 * @param writers the names of the users who wrote them
 * @param after the revision before the first dropped row
 * @param upTo the state at this revision and all later ones are complete
 */
public record DroppedHistory(String resource, List<String> writers, long after, long upTo) {
    /** Whether the states at these revisions, or the changes between them, may be incomplete. */
    public boolean overlaps(long from, long to) {
        return after < to && from < upTo;
    }
}
