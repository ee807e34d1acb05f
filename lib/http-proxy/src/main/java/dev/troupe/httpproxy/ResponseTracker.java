package dev.troupe.httpproxy;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AttributeKey;
import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reports the start and the end of a response, whatever sends it: a watch, a log, a proxied response, or a stream
 * after an upgrade, which ends with its connection.
 *
 * <p>This uses the connection's Netty pipeline, which is not part of Vert.x's public API.
 */
public final class ResponseTracker extends ChannelDuplexHandler {
    /** The listeners of the open streams of an HTTP/2 connection. */
    private static final AttributeKey<Map<Integer, List<Listener>>> STREAMS =
            AttributeKey.valueOf(ResponseTracker.class, "streams");

    /** Both methods are called on the event loop. */
    public interface Listener {
        /** The headers are sent. */
        void started(int code);

        /** Nothing more will be sent; called once. */
        void ended();
    }

    private final Listener listener;
    private boolean interim;
    private boolean switched;

    private ResponseTracker(Listener listener) {
        this.listener = listener;
    }

    /**
     * Runs an action once nothing more will be sent. Unlike the end handler of a response, it also runs if the client goes
     * first.
     */
    public static void whenEnded(HttpServerRequest request, Runnable action) {
        follow(request, new Listener() {
            @Override
            public void started(int code) {}

            @Override
            public void ended() {
                action.run();
            }
        });
    }

    /** Adds a listener for the response to this request; call this before the response starts. */
    public static void follow(HttpServerRequest request, Listener listener) {
        ChannelHandlerContext vertx = VertxInternals.handlerContext(request.connection());
        if (!vertx.channel().isActive()
                || (vertx.handler() instanceof Http2ConnectionHandler handler
                        && handler.connection().stream(Math.toIntExact(request.streamId())) == null)) {
            vertx.executor().execute(listener::ended); // the client has gone while its request waited
        } else if (vertx.handler() instanceof Http2ConnectionHandler http2) {
            List<Listener> listeners = streams(vertx, http2)
                    .computeIfAbsent(Math.toIntExact(request.streamId()), stream -> new ArrayList<>(2));
            if (listeners.isEmpty()) {
                request.response().headersEndHandler(sent -> {
                    int code = request.response().getStatusCode();
                    listeners.forEach(each -> each.started(code));
                });
            }
            listeners.add(listener);
        } else {
            vertx.pipeline().addBefore(vertx.name(), null, new ResponseTracker(listener));
        }
    }

    private static Map<Integer, List<Listener>> streams(ChannelHandlerContext context, Http2ConnectionHandler http2) {
        Map<Integer, List<Listener>> known = context.channel().attr(STREAMS).get();
        if (known != null) {
            return known;
        }
        Map<Integer, List<Listener>> streams = new HashMap<>();
        context.channel().attr(STREAMS).set(streams);
        http2.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                List<Listener> ended = streams.remove(stream.id());
                if (ended != null) {
                    ended.forEach(Listener::ended);
                }
            }
        });
        return streams;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof HttpResponse response) {
            switched = response.status().equals(HttpResponseStatus.SWITCHING_PROTOCOLS);
            interim = !switched && response.status().codeClass() == HttpStatusClass.INFORMATIONAL;
            if (!interim) {
                listener.started(response.status().code());
            }
        }
        context.write(message, promise);
        if (message instanceof LastHttpContent && !interim && !switched) {
            context.pipeline().remove(this);
            listener.ended();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        context.fireChannelInactive();
        listener.ended();
    }
}
