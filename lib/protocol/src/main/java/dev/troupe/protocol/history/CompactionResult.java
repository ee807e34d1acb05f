package dev.troupe.protocol.history;

/**
 * The result of a compaction run, and the answer of {@code POST /troupe/compaction}.
 *
 * @param compacted the oldest revision whose state is available after the run
 * @param deleted the number of deleted rows
 */
public record CompactionResult(long compacted, long deleted) {}
