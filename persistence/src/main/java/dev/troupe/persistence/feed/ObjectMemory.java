package dev.troupe.persistence.feed;

import static dev.troupe.protocol.history.SpaceReport.mebibytes;

import dev.troupe.api.ApiException;
import dev.troupe.protocol.history.Origin;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.StoredObject;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Limits the heap that the objects take together. Every control node keeps all of them, so objects that filled the heap would
 * also keep every node from starting again. One thread counts, and any thread asks.
 */
public final class ObjectMemory {
    /** The key, the header and the places in the indexes. */
    private static final int OVERHEAD_BYTES = 600;

    private static final int LARGE_NAMESPACES = 4;

    private final long sharedBytes;
    private final long maxBytes;
    private final Map<String, Long> byNamespace = new ConcurrentHashMap<>();
    private volatile long total;

    ObjectMemory(long heapBytes) {
        this.sharedBytes = heapBytes / 3;
        this.maxBytes = heapBytes / 2;
    }

    /** Counts a change of the view; null stands for no object. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // only the feed's thread writes
    void changed(String namespace, @Nullable StoredObject before, @Nullable StoredObject after) {
        long growth = bytes(after) - bytes(before);
        if (growth != 0) {
            total += growth;
            byNamespace.merge(namespace, growth, (old, more) -> old + more == 0 ? null : old + more);
        }
    }

    private static long bytes(@Nullable StoredObject object) {
        return object == null ? 0 : object.heapBytes() + OVERHEAD_BYTES;
    }

    /**
     * Returns 507 if there is no room for an entry, and otherwise null. Large namespaces are stopped first.
     *
     * @param before the object that the entry changes; null for a creation
     */
    public @Nullable ApiException refusal(@Nullable StoredObject before, JournalEntry entry) {
        if (total <= sharedBytes || !needsRoom(before, entry)) {
            return null;
        }
        String namespace = entry.key().namespace();
        long own = byNamespace.getOrDefault(namespace, 0L);
        if (own <= sharedBytes / LARGE_NAMESPACES && total <= maxBytes) {
            return null;
        }
        String share = namespace.isEmpty() ? "those without a namespace" : "those of the namespace " + namespace;
        return ApiException.insufficientStorage("the cluster's objects take " + mebibytes(total)
                + " of each control node's heap, and " + share + " take " + mebibytes(own)
                + ". Delete some, or ask an administrator for a larger heap");
    }

    /** Deletions go on, and so do the changes of Troupe's own parts, and the objects that these need for the cluster itself. */
    private static boolean needsRoom(@Nullable StoredObject before, JournalEntry entry) {
        StoredObject after = entry.object();
        boolean beginsDeletion = before != null
                && !before.header().terminating()
                && after.header().terminating();
        if (!entry.exists() || beginsDeletion || bytes(after) <= bytes(before)) {
            return false;
        }
        String namespace = entry.key().namespace();
        boolean isOfCluster = namespace.isEmpty() || namespace.startsWith("kube-");
        return Origin.of(entry).isPerson() || (before == null && !isOfCluster);
    }
}
