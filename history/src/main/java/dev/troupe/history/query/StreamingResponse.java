package dev.troupe.history.query;

import dev.troupe.httpserver.EventLoop;
import dev.troupe.httpserver.RequestContext;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A response that a blocking thread writes while it reads from another source. If the client does not read, the writer
 * blocks, but at most for a minute, so that memory and reading time are limited.
 */
final class StreamingResponse extends OutputStream {
    private static final int CHUNK_BYTES = 32 * 1024;
    private static final long TIMEOUT_SECONDS = 60;

    private final RequestContext requestContext;
    private final HttpServerResponse response;
    private final String contentType;
    private final byte[] chunk = new byte[CHUNK_BYTES];
    private int filled;
    private boolean begun;

    StreamingResponse(RequestContext requestContext, String contentType) {
        this.requestContext = requestContext;
        this.response = requestContext.request().response();
        this.contentType = contentType;
    }

    @Override
    public void write(int b) throws IOException {
        if (filled == CHUNK_BYTES) {
            flush();
        }
        chunk[filled++] = (byte) b;
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        int written = 0;
        while (written < length) {
            if (filled == CHUNK_BYTES) {
                flush();
            }
            int part = Math.min(length - written, CHUNK_BYTES - filled);
            System.arraycopy(bytes, from + written, chunk, filled, part);
            filled += part;
            written += part;
        }
    }

    /** Sends the buffered bytes and returns when the connection accepts more. */
    @Override
    public void flush() throws IOException {
        if (filled > 0) {
            touch();
        }
    }

    /** As {@link #flush}, also without bytes. */
    void touch() throws IOException {
        Buffer bytes = Buffer.buffer(Arrays.copyOf(chunk, filled));
        filled = 0;
        boolean first = !begun;
        begun = true;
        await(room -> send(bytes, first, room));
    }

    private void send(Buffer bytes, boolean first, CompletableFuture<Void> room) {
        if (response.closed() || response.ended()) {
            room.completeExceptionally(new IOException("the client has disconnected"));
            return;
        }
        if (first) {
            head();
        }
        response.closeHandler(gone -> room.completeExceptionally(new IOException("the client has disconnected")));
        response.write(bytes);
        if (response.writeQueueFull()) {
            response.drainHandler(drained -> room.complete(null));
        } else {
            room.complete(null);
        }
    }

    private void head() {
        response.setChunked(true)
                .putHeader("Content-Type", contentType)
                .putHeader("Cache-Control", "no-cache, private");
    }

    /** Sends the remaining bytes and ends the response. */
    @Override
    public void close() throws IOException {
        flush();
        boolean first = !begun;
        begun = true;
        await(done -> {
            if (!response.closed() && !response.ended()) {
                if (first) {
                    head();
                }
                response.end();
            }
            done.complete(null);
        });
    }

    /** Reports a failure: with an error response, or by closing the connection if a part of the response was sent. */
    void fail(Throwable failure) {
        if (!begun) {
            requestContext.fail(failure);
            return;
        }
        EventLoop.run(requestContext.context(), () -> {
            if (!response.ended()) {
                response.reset();
            }
        });
    }

    /** An action on the event loop, and the callback that lets the writer continue. */
    @FunctionalInterface
    private interface Step {
        void run(CompletableFuture<Void> done);
    }

    private void await(Step step) throws IOException {
        CompletableFuture<Void> done = new CompletableFuture<>();
        requestContext.context().runOnContext(ignored -> {
            try {
                step.run(done);
            } catch (RuntimeException e) {
                done.completeExceptionally(e);
            }
        });
        try {
            done.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new IOException("the client does not read the response", e);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the server is shutting down", e);
        }
    }
}
