package dev.troupe.node;

import dev.troupe.api.Failures;
import dev.troupe.host.file.DiskBudget;
import dev.troupe.host.file.ReclaimOrder.Need;
import dev.troupe.host.file.ReclaimOrder.Outcome;
import dev.troupe.node.plan.eviction.EvictionRanking;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the disk's reserve (ADR 140). Reclaimable data is deleted at once. Irreplaceable data stays while pods use the room above
 * their requests, and if its deletion would not free the reserve.
 */
final class DiskReclaim {
    private static final Logger LOG = LoggerFactory.getLogger(DiskReclaim.class);

    /** The runtime measures the files of containers every ten seconds, and deletes them some time after their pod has left. */
    private static final Duration CONFIRMATION = Duration.ofSeconds(20);

    /** The measurements read many files, so they are repeated only this often unless pods would be evicted. */
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

    /** Most pods request no disk space and use a little. Evicting them for less than this share of the disk would not help. */
    private static final int MIN_EXCESS_PERCENT = 1;

    /** What a run has achieved. */
    enum Result {
        /** The reserve was not free, and is free now. */
        FREED,
        /** Nothing more can be deleted now. */
        NOT_FREED,
        /** Irreplaceable data will be deleted, unless a later measurement finds pods above their request. */
        UNDECIDED
    }

    private final DiskBudget disk;
    private final EvictionCandidates pods;
    private final InstantSource clock;
    private final Path state;

    /** Since when all measurements have called for the deletion of irreplaceable data; null if the last one has not. */
    private volatile @Nullable Instant dueSince;

    private volatile Instant nextRetry = Instant.MIN;

    DiskReclaim(NodeAgent.Parts parts) {
        this.disk = parts.disk();
        this.pods = new EvictionCandidates(parts);
        this.clock = parts.clock();
        this.state = parts.settings().paths().state();
    }

    /** Forgets the measurements, because the reserve is free. */
    void reset() {
        dueSince = null;
        nextRetry = Instant.MIN;
    }

    /** Blocks. Only one run may be active at a time. */
    Result run(Need need) {
        boolean hasLacked = disk.lacksRoom();
        Outcome reclaimable = disk.deleteReclaimable(need);
        if (!disk.lacksRoom()) {
            reset();
            return hasLacked ? Result.FREED : Result.NOT_FREED;
        }
        if (reclaimable == Outcome.PENDING
                || (!need.isUrgent() && clock.instant().isBefore(nextRetry))) {
            return Result.NOT_FREED;
        }
        try {
            return deleteIrreplaceable(need);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Result deleteIrreplaceable(Need need) throws IOException {
        Instant now = clock.instant();
        if (podsGoFirst() || !disk.canFreeReserve()) {
            dueSince = null;
            nextRetry = now.plus(RETRY_INTERVAL);
            return Result.NOT_FREED;
        }
        Instant since = dueSince;
        if (since == null) {
            dueSince = now;
            return Result.UNDECIDED;
        }
        if (now.isBefore(since.plus(CONFIRMATION))) {
            return Result.UNDECIDED;
        }
        disk.deleteIrreplaceable(need);
        if (disk.lacksRoom()) {
            nextRetry = now.plus(RETRY_INTERVAL);
            return Result.NOT_FREED;
        }
        reset();
        return Result.FREED;
    }

    private boolean podsGoFirst() throws IOException {
        long significant = Math.min(disk.lackingBytes(), DiskBudget.diskBytes(state) / 100 * MIN_EXCESS_PERCENT);
        try {
            return EvictionRanking.diskExcess(
                            pods.diskUsageOfAll().toCompletableFuture().join())
                    >= significant;
        } catch (CompletionException e) {
            LOG.warn("cannot measure the disk usage of the pods: {}", Failures.text(e));
            // No pod can be evicted either, so in the end only the data can keep the disk from running full.
            return !disk.isBelowFloor();
        }
    }
}
