package dev.troupe.resource;

import dev.troupe.api.ApiException;
import dev.troupe.protocol.object.WriteRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Limits the values in the large writes that one node has sent, and that have no answer yet. Their trees wait in its heap, and in
 * that of their entities' node.
 */
final class TreeBudget {
    /** A value takes about 60 bytes, so the trees from one node get 4% of the heap. */
    private static final int HEAP_BYTES_PER_VALUE = 1500;

    private final int maxValues;
    private final Semaphore free;

    TreeBudget(long heapBytes) {
        this.maxValues = Math.clamp(heapBytes / HEAP_BYTES_PER_VALUE, 1, Integer.MAX_VALUE);
        this.free = new Semaphore(maxValues);
    }

    /** Sends the write, or fails with 429. A single write is always sent. */
    <T> CompletionStage<T> admit(WriteRequest request, Supplier<CompletionStage<T>> send) {
        if (!WriteSize.isLarge(request)) {
            return send.get();
        }
        int values = (int) Math.min(WriteSize.values(request), maxValues);
        if (!free.tryAcquire(values)) {
            return CompletableFuture.failedFuture(ApiException.tooManyRequests(
                    "too many large objects are being written, please try again later", EntityRequest.RETRY_SECONDS));
        }
        return CompletableFuture.completedFuture(send)
                .thenCompose(Supplier::get)
                .whenComplete((_, _) -> free.release(values));
    }
}
