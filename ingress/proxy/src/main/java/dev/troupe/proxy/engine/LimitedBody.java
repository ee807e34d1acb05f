package dev.troupe.proxy.engine;

import dev.troupe.httpproxy.VertxInternals;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A request whose body has no announced length, and fails when it grows too large. The backend sees no end of it then. */
final class LimitedBody extends VertxInternals.RequestWrapper {
    private final Runnable exceeded;
    private long left;
    private @Nullable Handler<Throwable> failed;

    LimitedBody(HttpServerRequest request, long maxBytes, Runnable exceeded) {
        super(request);
        this.left = maxBytes;
        this.exceeded = exceeded;
    }

    static boolean announcesMore(HttpServerRequest request, long maxBytes) {
        // Netty has refused a length that is no number.
        return maxBytes != Long.MAX_VALUE
                && request.getHeader(HttpHeaders.CONTENT_LENGTH) instanceof String length
                && Long.parseLong(length.strip()) > maxBytes;
    }

    @Override
    public HttpServerRequest exceptionHandler(@Nullable Handler<Throwable> handler) {
        failed = handler;
        super.exceptionHandler(handler);
        return this;
    }

    @Override
    public HttpServerRequest handler(@Nullable Handler<Buffer> handler) {
        super.handler(
                handler == null
                        ? null
                        : chunk -> {
                            if (left < 0) {
                                return;
                            }
                            left -= chunk.length();
                            if (left >= 0) {
                                handler.handle(chunk);
                                return;
                            }
                            if (failed != null) {
                                failed.handle(new IOException("the body is too large"));
                            }
                            exceeded.run();
                        });
        return this;
    }
}
