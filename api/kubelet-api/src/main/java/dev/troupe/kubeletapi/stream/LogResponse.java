package dev.troupe.kubeletapi.stream;

import dev.troupe.httpserver.EventLoop;
import dev.troupe.httpserver.RequestContext;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.nio.ByteBuffer;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * Streams a log. It requests the next chunk when the connection accepts more data, so a slow client slows the reader,
 * and memory use is limited. Any thread may call it; everything runs on the event loop.
 */
final class LogResponse implements Flow.Subscriber<ByteBuffer> {
    /** The code of HTTP/2. With 0, clients may take the stream for complete. */
    private static final long INTERNAL_ERROR = 2;

    private final RequestContext requestContext;
    private final HttpServerResponse response;
    private final boolean followed;
    private Flow.@Nullable Subscription subscription;
    private boolean begun;
    private boolean closed;

    /**
     * @param followed whether the log may have no output for long, so that the headers must be sent before
     */
    LogResponse(RequestContext requestContext, boolean followed) {
        this.requestContext = requestContext;
        this.followed = followed;
        this.response = requestContext.request().response();
    }

    @Override
    public void onSubscribe(Flow.Subscription made) {
        EventLoop.run(requestContext.context(), () -> {
            subscription = made;
            response.closeHandler(gone -> cancel());
            response.exceptionHandler(failure -> cancel());
            if (response.closed()) {
                cancel();
                return;
            }
            if (followed) {
                begin();
                response.writeHead();
            }
            made.request(1);
        });
    }

    @Override
    public void onNext(ByteBuffer chunk) {
        byte[] copy = new byte[chunk.remaining()];
        chunk.get(copy);
        Buffer bytes = Buffer.buffer(copy);
        EventLoop.run(requestContext.context(), () -> {
            if (closed) {
                return;
            }
            begin();
            response.write(bytes);
            if (response.writeQueueFull()) {
                response.drainHandler(drained -> more());
            } else {
                more();
            }
        });
    }

    @Override
    public void onError(Throwable failure) {
        EventLoop.run(requestContext.context(), () -> {
            if (closed) {
                return;
            }
            closed = true;
            if (begun) {
                // The headers are sent: closing the connection is the only way left to report that the log is
                // incomplete.
                response.reset(INTERNAL_ERROR);
            } else {
                requestContext.fail(failure);
            }
        });
    }

    @Override
    public void onComplete() {
        EventLoop.run(requestContext.context(), () -> {
            if (!closed) {
                closed = true;
                begin();
                response.end();
            }
        });
    }

    private void begin() {
        if (!begun) {
            begun = true;
            response.setChunked(true)
                    .putHeader("Content-Type", "text/plain")
                    .putHeader("Cache-Control", "no-cache, private");
        }
    }

    private void more() {
        Flow.Subscription current = subscription;
        if (current != null && !closed) {
            current.request(1);
        }
    }

    private void cancel() {
        Flow.Subscription current = subscription;
        if (!closed && current != null) {
            closed = true;
            current.cancel();
        }
    }
}
