package dev.troupe.protocol.history;

/**
 * The revisions that the journal covers.
 *
 * @param compacted the oldest revision whose state is available; 0 if nothing was compacted
 * @param head the revision of the newest row
 */
public record JournalRange(long compacted, long head) {}
