package dev.troupe.protocol.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The progress of compaction, and the answer of {@code GET /troupe/compaction}.
 *
 * @param compacted the oldest revision whose state is available
 * @param swept superseded rows are deleted up to this revision; below {@code compacted} while a run is in progress or
 *     was interrupted
 * @param head the newest revision
 * @param compactedAt when the last run started, in the format of RFC 3339; null if there was none
 * @param rows the number of rows in the journal
 * @param bytes the disk space of the journal and its indices
 * @param retentionSeconds how long history is kept without a request to compact
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonPropertyOrder({"head", "compacted", "swept", "rows", "bytes", "retentionSeconds", "compactedAt"})
public record CompactionStatus(
        long compacted,
        long swept,
        long head,
        @Nullable String compactedAt,
        long rows,
        long bytes,
        long retentionSeconds) {
    public Duration retention() {
        return Duration.ofSeconds(retentionSeconds);
    }
}
