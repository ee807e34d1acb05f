package dev.troupe.persistence.feed;

import static dev.troupe.protocol.history.SpaceReport.mebibytes;

import dev.troupe.api.ApiException;
import dev.troupe.persistence.journal.WriteThrottle;
import dev.troupe.protocol.history.Origin;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.TroupeState;
import dev.troupe.protocol.object.UserInfo;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Limits the heap that the objects take together. Every control node keeps all of them, so objects that filled the heap would
 * also keep every node from starting again. One thread counts, and any thread asks.
 */
public final class ObjectMemory {
    /** The key, the header and the places in the indexes. */
    private static final int OVERHEAD_BYTES = 600;

    /** G1 gives an array of more than half a region whole regions of its own. */
    private static final int REGION_BYTES = 1 << 20;

    private static final int SMALL_GROWTH_BYTES = 32 * 1024;
    private static final Set<String> SYSTEM_NAMESPACES = Set.of("", "kube-system", "kube-public", "kube-node-lease");

    private final long sharedBytes;
    private final long maxBytes;
    private final long largeNamespaceBytes;
    private final long upkeepBytes;
    private final Map<String, Long> byNamespace = new ConcurrentHashMap<>();
    private volatile long total;

    ObjectMemory(long heapBytes) {
        this.sharedBytes = heapBytes / 3;
        this.maxBytes = heapBytes / 2;
        this.largeNamespaceBytes = heapBytes / 12;
        this.upkeepBytes = heapBytes / 12;
    }

    long totalBytes() {
        return total;
    }

    /** Above this total, writes are refused. */
    long sharedBytes() {
        return sharedBytes;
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
        if (object == null) {
            return 0;
        }
        int body = object.body().length;
        long unused = body > REGION_BYTES / 2 ? Math.floorMod(-body, REGION_BYTES) : 0;
        return object.heapBytes() + unused + OVERHEAD_BYTES;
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
        boolean isLarge = own > largeNamespaceBytes;
        long limit = isLarge ? sharedBytes : maxBytes;
        if (isUpkeep(before, entry)) {
            limit = upkeepLimit(own);
        }

        if (total <= limit) {
            return null;
        }
        String used = "the cluster's objects take " + mebibytes(total) + " of each control node's heap";
        if (!isLarge) {
            return ApiException.insufficientStorage(
                    used + ". An administrator must delete some, or give the nodes a larger heap");
        }
        String share = namespace.isEmpty() ? "those without a namespace" : "those of the namespace " + namespace;
        return ApiException.insufficientStorage(used + ", and " + share + " take " + mebibytes(own)
                + ". Delete some, or ask an administrator for a larger heap");
    }

    /** A namespace that alone has filled the shared part gets a reserve of its own, so that it cannot use up that of the others. */
    private long upkeepLimit(long ownBytes) {
        return (ownBytes > sharedBytes ? sharedBytes : maxBytes) + upkeepBytes;
    }

    /** Deletions go on, and so do revocations, the changes by Troupe's own parts, and the objects that these create for the cluster itself. */
    private static boolean needsRoom(@Nullable StoredObject before, JournalEntry entry) {
        StoredObject after = entry.object();
        if (!entry.exists() || bytes(after) <= bytes(before) || TroupeState.contains(entry.key())) {
            return false;
        }
        boolean isPerson = Origin.of(entry).isPerson();
        if (before == null) {
            return isPerson || !SYSTEM_NAMESPACES.contains(entry.key().namespace());
        }
        return isPerson && !WriteThrottle.servesDeletion(before, entry, /* person= */ true);
    }

    /** Running applications need these to heal, and administrators to intervene: a replaced pod, an operator's Lease, a cordon, a quota. */
    private static boolean isUpkeep(@Nullable StoredObject before, JournalEntry entry) {
        return bytes(entry.object()) - bytes(before) <= SMALL_GROWTH_BYTES
                && (before != null
                        || !Origin.of(entry).isPerson()
                        || entry.event().by().groups().contains(UserInfo.MASTERS));
    }
}
