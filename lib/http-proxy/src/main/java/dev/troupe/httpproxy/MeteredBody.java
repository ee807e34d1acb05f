package dev.troupe.httpproxy;

import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.streams.WriteStream;
import org.jspecify.annotations.Nullable;

/**
 * One direction of a request. Its chunks are charged from their arrival until the other socket has taken them. Vert.x's own queues
 * count chunks, whatever their size, and would hold megabytes.
 */
final class MeteredBody {
    /** No more is read once this much waits. */
    static final int MAX_BYTES = 32 * 1024;

    /** The objects around a chunk. */
    private static final int CHUNK_BYTES = 384;

    private final RequestAccount account;
    private @Nullable ConnectionMeter source;
    private @Nullable Handler<Void> drained;
    private long waitingBytes;
    private long writingBytes;

    MeteredBody(RequestAccount account) {
        this.account = account;
    }

    MeteredBody from(ConnectionMeter connection) {
        source = connection;
        return this;
    }

    void arrived(int length) {
        waitingBytes += length + CHUNK_BYTES;
        account.add(length + CHUNK_BYTES);
    }

    boolean isFull() {
        return waitingBytes >= MAX_BYTES && !account.ended;
    }

    /** Returns whether the caller should pause until {@link #whenDrained}. Without a metered body, the sink's queue decides. */
    static boolean write(@Nullable MeteredBody body, WriteStream<Buffer> sink, Buffer chunk) {
        if (body != null) {
            return body.write(sink, chunk);
        }
        sink.write(chunk);
        return sink.writeQueueFull();
    }

    private boolean write(WriteStream<Buffer> sink, Buffer chunk) {
        int cost = chunk.length() + CHUNK_BYTES;
        writingBytes += cost;
        // The sink reports a failure to its own handlers.
        sink.write(chunk).onComplete(done -> {
            writingBytes -= cost;
            // An upgraded connection whose other end is gone would be read for ever.
            release(done.failed() && account.upgraded ? 0 : cost);
            if (account.upgraded && account.ended && waitingBytes >= MAX_BYTES && source != null) {
                source.abort();
            }
            if (writingBytes < MAX_BYTES && drained instanceof Handler<Void> handler) {
                drained = null;
                handler.handle(null);
            }
        });
        return writingBytes >= MAX_BYTES;
    }

    static void whenDrained(@Nullable MeteredBody body, WriteStream<Buffer> sink, Handler<Void> handler) {
        if (body == null) {
            sink.drainHandler(handler);
        } else {
            body.drained = handler;
        }
    }

    /** Forwards an upgraded connection. The meter of its socket holds back the sender. */
    void pipe(NetSocket from, NetSocket to) {
        from.handler(chunk -> write(to, chunk)).endHandler(end -> to.end()).resume();
    }

    void release(long bytes) {
        long released = Math.min(bytes, waitingBytes);
        waitingBytes -= released;
        account.add(-released);
        if (source != null && !isFull()) {
            source.resumeIfDrained();
        }
    }
}
