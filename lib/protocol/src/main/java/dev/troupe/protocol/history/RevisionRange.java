package dev.troupe.protocol.history;

import dev.troupe.api.ResourceKey;
import org.jspecify.annotations.Nullable;

/**
 * Selects a part of the history.
 *
 * @param after the revision before the first one that is returned; -1 starts with the oldest row
 * @param upTo the last revision that is returned
 * @param object only events of this object; null for all objects
 */
public record RevisionRange(long after, long upTo, @Nullable ResourceKey object) {
    /** Starts with the oldest row that compaction has kept. */
    public static final long FROM_THE_BEGINNING = -1;
}
