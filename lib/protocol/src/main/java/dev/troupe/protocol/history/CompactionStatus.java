package dev.troupe.protocol.history;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The progress of compaction.
 *
 * @param compacted the oldest revision whose state is available
 * @param swept superseded rows are deleted up to this revision; below {@code compacted} while a run is in progress or
 *     was interrupted
 * @param head the newest revision
 * @param compactedAt when the last run started; null if there was none
 * @param rows the number of rows in the journal
 * @param bytes the disk space of the journal and its indices
 * @param retention how long history is kept without a request to compact
 */
public record CompactionStatus(
        long compacted,
        long swept,
        long head,
        @Nullable Instant compactedAt,
        long rows,
        long bytes,
        Duration retention) {}
