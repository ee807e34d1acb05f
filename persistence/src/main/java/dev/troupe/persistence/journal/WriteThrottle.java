package dev.troupe.persistence.journal;

import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.history.Origin;
import dev.troupe.protocol.history.SpaceReport;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.StoredObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Throttles the writes of this node's entities when the journal runs out of space. It counts the recent bytes of each
 * writer. All writers have the same allowance, which shrinks with the remaining space, so the one that writes the most
 * is throttled first. Thread-safe.
 */
public final class WriteThrottle {
    /**
     * The minimum allowance. It covers the normal work of a node or a controller, and two objects of the maximum size.
     */
    static final long MIN_ALLOWANCE = 4 * 1024 * 1024;

    /** A writer's charged bytes decay to a third in this time, so it gets its allowance once in each period. */
    private static final double PERIOD_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final long SLOWED_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int IDLE_BYTES = 1024;

    private final LongSupplier nanos;
    private final Map<String, Account> accounts = new ConcurrentHashMap<>();
    private final Map<String, Long> slowed = new ConcurrentHashMap<>();
    private final AtomicLong refused = new AtomicLong();
    private volatile Limits limits = new Limits(Long.MAX_VALUE, "", false);

    private record Limits(long allowance, String cause, boolean belowReserve) {}

    private static final class Account {
        private double bytes;
        private long at;

        /** Adds a write unless the allowance is used up. What was written under a larger allowance is forgiven. */
        synchronized boolean charge(long cost, long allowance, long now) {
            bytes = bytesAt(now);
            at = now;
            boolean allowed = bytes < allowance;
            bytes = allowed ? bytes + cost : Math.min(bytes, (double) allowance + cost);
            return allowed;
        }

        synchronized double bytesAt(long now) {
            return bytes * Math.exp(-Math.max(0, now - at) / PERIOD_NANOS);
        }
    }

    /** @param nanos a clock that never jumps */
    public WriteThrottle(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /**
     * Sets the allowance.
     *
     * @param disk the one on which writes depend; null if it is unknown
     */
    public void update(SpaceReport.@Nullable Disk disk, long historyBytes, long limitBytes) {
        long byHistory = historyBytes > limitBytes / 2 ? limitBytes / 8 : Long.MAX_VALUE;
        limits = disk != null && disk.spare() / 4 < byHistory
                ? new Limits(Math.max(MIN_ALLOWANCE, disk.spare() / 4), disk.text(), disk.spare() < 0)
                : new Limits(Math.max(MIN_ALLOWANCE, byHistory), "the history is near its limit", false);
        long now = nanos.getAsLong();
        accounts.values().removeIf(account -> account.bytesAt(now) < IDLE_BYTES);
        slowed.values().removeIf(at -> now - at > SLOWED_NANOS);
    }

    /** The writers that were slowed in the last minute. */
    public List<String> slowed() {
        return slowed.keySet().stream().sorted().toList();
    }

    /** How many writes it has refused. */
    public long refused() {
        return refused.get();
    }

    /** See {@link dev.troupe.protocol.journal.EntityJournal#refusal}. */
    public @Nullable ApiException refusal(@Nullable StoredObject before, JournalEntry entry) {
        String user = entry.event().by().user();
        boolean person = Origin.of(user).isPerson();
        ResourceKey key = entry.key();
        if (servesDeletion(before, entry, person) || (!person && key.resource().equals(Resources.LEASES))) {
            return null;
        }
        Limits now = limits;
        if (now.belowReserve() && !keepsClusterAlive(entry, person)) {
            refused.incrementAndGet();
            return ApiException.insufficientStorage("only deletions are accepted, because " + now.cause()
                    + ". An administrator must free room on it; troupe history status shows what the journal takes");
        }
        // A controller that one namespace keeps busy must go on in the others.
        String writer = person || key.namespace().isEmpty() ? user : user + " in the namespace " + key.namespace();
        // A row has the object, and a patch that can be as large.
        long cost = 2L * entry.object().body().length;
        long time = nanos.getAsLong();
        if (accounts.computeIfAbsent(writer, _ -> new Account()).charge(cost, now.allowance(), time)) {
            return null;
        }
        refused.incrementAndGet();
        slowed.put(writer, time);
        return ApiException.tooManyRequests(
                writer + " writes too much and is slowed, because " + now.cause()
                        + ". Change large objects less often, or ask an administrator for more room",
                1);
    }

    /** Whether the entry begins or ends a deletion, or brings it further. */
    public static boolean servesDeletion(@Nullable StoredObject before, JournalEntry entry, boolean person) {
        StoredObject after = entry.object();
        if (before == null || !entry.exists() || !after.header().terminating()) {
            return !entry.exists();
        }
        return !person
                || !before.header().terminating()
                || after.metadata().finalizers().size()
                        < before.metadata().finalizers().size();
    }

    /**
     * Whether the cluster needs this write to keep running. The objects {@code troupe-*} in kube-system count, because
     * they include the revoked certificates and the requests to erase kept Secrets.
     */
    private static boolean keepsClusterAlive(JournalEntry entry, boolean person) {
        ResourceKey key = entry.key();
        if (!person) {
            return !key.resource().equals(Resources.EVENTS);
        }
        return entry.changesOnlyStatus()
                || (key.resource().equals(Resources.LEASES) && entry.type() == ChangeType.UPDATED)
                || (key.namespace().equals("kube-system") && key.name().startsWith("troupe-"));
    }
}
