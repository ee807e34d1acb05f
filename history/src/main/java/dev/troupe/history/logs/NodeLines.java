package dev.troupe.history.logs;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The answer of one node to a search, as lines. It asks for a chunk only when it has used the one before. */
final class NodeLines implements Flow.Subscriber<ByteBuffer>, AutoCloseable {
    private static final byte[] END = new byte[0];

    final String node;

    private final BlockingQueue<byte[]> chunks = new LinkedBlockingQueue<>();
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    private volatile @Nullable Throwable failure;
    private byte[] text = new byte[0];
    private int position;
    private long askedAt = System.nanoTime();
    private boolean answered;

    NodeLines(String node, CompletionStage<Flow.Publisher<ByteBuffer>> answer) {
        this.node = node;
        answer.whenComplete((publisher, refusal) -> {
            if (refusal == null) {
                publisher.subscribe(this);
            } else {
                onError(refusal);
            }
        });
    }

    @Override
    public void onSubscribe(Flow.Subscription made) {
        made.request(1);
        subscription.complete(made);
    }

    @Override
    public void onNext(ByteBuffer chunk) {
        byte[] copy = new byte[chunk.remaining()];
        chunk.get(copy);
        chunks.add(copy);
    }

    @Override
    public void onError(Throwable cause) {
        failure = cause;
        chunks.add(END);
    }

    @Override
    public void onComplete() {
        chunks.add(END);
    }

    /** Whether anything has arrived that was not read. */
    boolean hasArrived() {
        return !chunks.isEmpty();
    }

    boolean hasFailed() {
        return failure != null;
    }

    /**
     * The next line, which may be empty; null at the end.
     *
     * @param timeout for the first sign of life; afterwards the node may be silent three times as long
     * @throws ExecutionException with the node's failure
     */
    byte @Nullable [] next(Duration timeout) throws ExecutionException, InterruptedException {
        for (int end = position; ; end++) {
            if (end == text.length) {
                end -= position;
                if (!fill(timeout)) {
                    return null;
                }
                end--;
            } else if (text[end] == '\n') {
                byte[] line = Arrays.copyOfRange(text, position, end);
                position = end + 1;
                return line;
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // END is a mark
    private boolean fill(Duration timeout) throws ExecutionException, InterruptedException {
        long waited = System.nanoTime() - askedAt;
        byte[] chunk = chunks.poll(timeout.toNanos() * (answered ? 3 : 1) - waited, TimeUnit.NANOSECONDS);
        if (chunk == null) {
            throw new ExecutionException(new TimeoutException());
        }
        if (chunk == END) {
            if (failure != null) {
                throw new ExecutionException(failure);
            }
            return false;
        }
        answered = true;
        askedAt = System.nanoTime();
        var _ = subscription.thenAccept(made -> made.request(1));
        byte[] joined = Arrays.copyOfRange(text, position, text.length + chunk.length);
        System.arraycopy(chunk, 0, joined, text.length - position, chunk.length);
        text = joined;
        position = 0;
        return true;
    }

    @Override
    public void close() {
        var _ = subscription.thenAccept(Flow.Subscription::cancel);
    }
}
