package dev.troupe.apiserver.verb;

import dev.troupe.api.ApiException;
import dev.troupe.protocol.feed.ChangeFeed;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Waits until this node has applied a revision from a client's request. */
public final class ResourceVersionWait {
    private static final CompletionStage<Void> DONE = CompletableFuture.completedFuture(null);

    private ResourceVersionWait() {}

    /** Completes once the feed has reached {@code revision}; fails with 504 if it does not within a few seconds. */
    public static CompletionStage<Void> reach(ChangeFeed feed, long revision) {
        if (feed.head() >= revision) {
            return DONE;
        }
        return feed.await(revision)
                .toCompletableFuture()
                .orTimeout(VerbDependencies.FRESHNESS_SECONDS, TimeUnit.SECONDS)
                .exceptionally(late -> {
                    throw tooLarge(revision, feed.head());
                });
    }

    private static ApiException tooLarge(long revision, long head) {
        String message = "Too large resource version: " + revision + ", current: " + head;
        ApiException.Cause cause = new ApiException.Cause("ResourceVersionTooLarge", "Too large resource version", "");
        return new ApiException(504, "Timeout", "Timeout: " + message, "", "", "", List.of(cause), 1);
    }
}
