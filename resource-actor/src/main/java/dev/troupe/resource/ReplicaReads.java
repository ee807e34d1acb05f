package dev.troupe.resource;

import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads objects from this member's copy of a replicated journal, after a barrier. All reads that wait share the next barrier, whereas
 * each message to an entity on another node costs a round trip of its own. If the barrier fails or is late, the entities are asked.
 *
 * <p>Unlike an entity, it does not wait for a write that is under way. Thread-safe.
 */
public final class ReplicaReads implements ObjectClient {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaReads.class);
    private static final long TIMEOUT_MILLIS = 500;

    private final ObjectClient entities;
    private final ChangeFeed feed;
    private final Predicate<ResourceKey> elsewhere;

    /**
     * Completes with whether the next read barrier, which has not begun yet, succeeds; null while no read waits for it.
     */
    private @Nullable CompletableFuture<Boolean> next;

    private boolean running;

    /**
     * @param elsewhere whether the journal is replicated, and reading the object from its entity would need a message
     */
    public ReplicaReads(ObjectClient entities, ChangeFeed feed, Predicate<ResourceKey> elsewhere) {
        this.entities = entities;
        this.feed = feed;
        this.elsewhere = elsewhere;
    }

    @Override
    public CompletionStage<StoredObject> get(ResourceKey key) {
        if (!elsewhere.test(key) || feed.unreadable().contains(key)) {
            return entities.get(key);
        }
        CompletableFuture<StoredObject> read;
        synchronized (this) {
            next = next == null ? new CompletableFuture<>() : next;
            read = next.thenCompose(
                    current -> current ? CompletableFuture.completedFuture(feed.require(key)) : entities.get(key));
            if (running) {
                return read;
            }
            running = true;
        }
        barrier();
        return read;
    }

    private void barrier() {
        CompletableFuture<Boolean> waiting;
        synchronized (this) {
            waiting = next;
            next = null;
            running = waiting != null;
        }
        if (waiting != null) {
            feed.catchUp()
                    .toCompletableFuture()
                    .orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                    .whenCompleteAsync(
                            (_, failure) -> {
                                if (failure != null) {
                                    LOG.debug("reads go to the entities: {}", Failures.text(failure));
                                }
                                barrier();
                                waiting.complete(failure == null);
                            },
                            Thread::startVirtualThread);
        }
    }

    @Override
    public CompletionStage<WriteResponse> write(WriteRequest request) {
        return entities.write(request);
    }
}
