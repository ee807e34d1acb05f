package dev.troupe.apiserver.worker;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.httpserver.Query;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.Era;
import dev.troupe.protocol.feed.JournalIdentity;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.node.WorkerPaths;
import dev.troupe.protocol.object.StoredObject;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * Rejects a worker that has followed a different journal, because it would stop the pods that this journal does not
 * contain.
 */
record JournalCheck(ChangeFeed feed, ClusterHistory history) {
    /** A worker must not wait long for a database that is slow or unreachable. */
    private static final int LOOK_UP_MILLIS = 1500;

    /** Throws 503 if the worker's journal has another identity. */
    void requireIdentity(Query query) {
        JournalIdentity known =
                JournalIdentity.parse(query.text(WorkerPaths.JOURNAL)).orElse(null);
        if (known != null
                && JournalIdentity.of(feed).filter(own -> own.mayFollow(known)).isEmpty()) {
            throw ApiException.unavailable(
                    "this control node has another journal than the worker's, " + known.id() + ". Bring that one back,"
                            + " or run troupe rejoin on the worker, which then stops the pods that this one lacks",
                    1);
        }
    }

    /**
     * Fails with 503 if this journal lacks a change that the worker has seen, as that of a clone does.
     *
     * @param head the committed head, which the feed has reached
     */
    CompletableFuture<Void> requireContinuation(Query query, long atLeast, long head) {
        CompletableFuture<Boolean> lacks =
                head < atLeast ? CompletableFuture.completedFuture(true) : lacks(query, head);
        return lacks.thenAccept(diverged -> {
            if (diverged) {
                throw ApiException.unavailable(
                        "this control node lacks changes that the worker has seen: it is a clone, or its database went"
                                + " back in time. If it is the one that counts, delete the worker's file"
                                + " /var/lib/troupe/node/seen and restart the worker, which then stops the pods that this"
                                + " one lacks",
                        1);
            }
        });
    }

    private CompletableFuture<Boolean> lacks(Query query, long head) {
        Long revision = query.number(WorkerPaths.SEEN_AT);
        if (revision == null || revision <= Era.start(head)) {
            return CompletableFuture.completedFuture(false);
        }
        ResourceKey key = ResourceKey.parse(query.text(WorkerPaths.SEEN));
        long present = feed.find(key).map(StoredObject::revision).orElse(Long.MAX_VALUE);
        if (present <= revision && !feed.unreadable().contains(key)) {
            return CompletableFuture.completedFuture(present < revision);
        }
        return CompletableFuture.supplyAsync(
                        () -> history.lookUp(rows -> rows.at(revision))
                                .filter(row -> !row.entry().object().key().equals(key))
                                .isPresent(),
                        Thread::startVirtualThread)
                .orTimeout(LOOK_UP_MILLIS, TimeUnit.MILLISECONDS)
                .exceptionally(failure -> {
                    LoggerFactory.getLogger(JournalCheck.class)
                            .debug("cannot look up the revision {} for a worker: {}", revision, Failures.text(failure));
                    return false;
                });
    }
}
