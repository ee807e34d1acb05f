package dev.troupe.httpproxy;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.codec.http2.Http2Headers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.StreamPriority;
import io.vertx.core.http.impl.UnpooledHttpClientConnection;
import io.vertx.core.http.impl.http2.Http2Connection;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.core.internal.http.HttpServerRequestInternal;
import io.vertx.core.internal.http.HttpServerRequestWrapper;
import io.vertx.core.net.impl.ConnectionBase;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** All that Troupe needs of Vert.x's packages {@code impl} and {@code internal}, which may change in any release. */
public final class VertxInternals {
    private VertxInternals() {}

    public static Channel channel(HttpConnection connection) {
        return ((ConnectionBase) connection).channel();
    }

    /** The channel of a socket or connection; null if it has none of its own. */
    public static @Nullable Channel findChannel(Object connection) {
        Object actual = connection instanceof UnpooledHttpClientConnection wrapper ? wrapper.unwrap() : connection;
        return actual instanceof ConnectionBase base ? base.channel() : null;
    }

    /** The place of Vert.x's own handler in the connection's pipeline. */
    public static ChannelHandlerContext handlerContext(HttpConnection connection) {
        return ((ConnectionBase) connection).channelHandlerContext();
    }

    public static EventLoopGroup eventLoops(Vertx vertx) {
        return ((VertxInternal) vertx).nettyEventLoopGroup();
    }

    /** Runs a task after the event loop has read its sockets. With tasks that are not scheduled, Netty reads nothing for up to a second. */
    public static void runAfterReads(Context context, Runnable task) {
        ContextInternal internal = (ContextInternal) context;
        var _ = internal.nettyEventLoop().schedule(() -> internal.dispatch(task), 0, TimeUnit.NANOSECONDS);
    }

    /** A buffer on the array itself, which the public API would copy. */
    public static Buffer uncopied(byte[] bytes) {
        return BufferInternal.buffer(Unpooled.unreleasableBuffer(Unpooled.wrappedBuffer(bytes)));
    }

    /** Ends an HTTP/2 request with trailers, ahead of any data that Vert.x has queued. */
    static Future<Void> writeTrailers(HttpClientRequest request, Http2Headers trailers) {
        Promise<Void> ended = Promise.promise();
        ((Http2Connection) request.connection())
                .writeHeaders((int) request.streamId(), trailers, new StreamPriority(), true, true, ended);
        return ended.future();
    }

    /** Creates contexts on chosen event loops, and closes the servers that were started in them. */
    public static final class Scope {
        private final CloseFuture closing = new CloseFuture();

        public Context context(Vertx vertx, EventLoop loop) {
            return ((VertxInternal) vertx)
                    .contextBuilder()
                    .withEventLoop(loop)
                    .withCloseFuture(closing)
                    .build();
        }

        public Future<Void> close() {
            return closing.close();
        }
    }

    /** Passes all calls on to another request. */
    public abstract static class RequestWrapper extends HttpServerRequestWrapper {
        protected RequestWrapper(HttpServerRequest request) {
            super((HttpServerRequestInternal) request);
        }
    }
}
