package dev.troupe.persistence.feed;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The recent rows, from which watches resume. Limited by number and by bytes. Revisions are consecutive, so they
 * determine the index of a row. Not thread-safe.
 */
final class WatchCache {
    /** The memory that a row uses in addition to its object's text. */
    private static final int ROW_OVERHEAD_BYTES = 400;

    private final int maxRows;
    private final long maxBytes;
    private @Nullable WatchCacheEvent[] ring;
    private long floor;
    private long head;
    private long bytes;

    WatchCache(int maxRows, long maxBytes) {
        this.maxRows = maxRows;
        this.maxBytes = maxBytes;
        this.ring = new @Nullable WatchCacheEvent[Integer.highestOneBit(Math.max(1, maxRows)) * 2];
    }

    /** Starts empty after {@code revision}. */
    void startAt(long revision) {
        floor = revision;
        head = revision;
    }

    /** Appends the row of the next revision; null for a row that is not about an object. */
    void append(@Nullable WatchCacheEvent row) {
        head++;
        ring[slot(head)] = row;
        bytes += size(row);
        while (head - floor > maxRows || (bytes > maxBytes && head - floor > 1)) {
            floor++;
            int oldest = slot(floor);
            bytes -= size(ring[oldest]);
            ring[oldest] = null;
        }
    }

    /** The window contains all rows after this revision. */
    long floor() {
        return floor;
    }

    /** The rows of a resource after {@code revision}, which must not be below {@link #floor()}. */
    List<WatchCacheEvent> after(long revision, String resource) {
        List<WatchCacheEvent> rows = new ArrayList<>();
        for (long at = Math.max(revision, floor) + 1; at <= head; at++) {
            WatchCacheEvent row = ring[slot(at)];
            if (row != null && row.object().key().resource().equals(resource)) {
                rows.add(row);
            }
        }
        return rows;
    }

    private int slot(long revision) {
        return (int) (revision & (ring.length - 1));
    }

    private static long size(@Nullable WatchCacheEvent row) {
        return row == null ? 0 : row.object().heapBytes() + ROW_OVERHEAD_BYTES;
    }
}
