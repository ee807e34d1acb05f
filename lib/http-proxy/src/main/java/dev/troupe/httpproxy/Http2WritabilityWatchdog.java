package dev.troupe.httpproxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.util.concurrent.ScheduledFuture;
import io.vertx.core.http.HttpConnection;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks twice a second whether the streams of an HTTP/2 connection are writable. A stream that begins while the
 * connection's buffer is full counts as not writable, and Vert.x holds its response until Netty reports a change. If
 * the connection as a whole was never marked as full, Netty has no change to report, and the client would wait for
 * ever.
 *
 * <p>This uses the connection's Netty pipeline, which is not part of Vert.x's public API.
 */
public final class Http2WritabilityWatchdog {
    private static final Logger LOG = LoggerFactory.getLogger(Http2WritabilityWatchdog.class);
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private Http2WritabilityWatchdog() {}

    /** Starts to check a new connection. HTTP/1.1 has no streams and is ignored. */
    public static void watch(HttpConnection connection) {
        if (VertxInternals.findChannel(connection) instanceof Channel channel) {
            ChannelHandlerContext http2 = channel.pipeline().context(Http2ConnectionHandler.class);
            if (http2 != null) {
                Http2ConnectionHandler handler = (Http2ConnectionHandler) http2.handler();
                // All connections are checked at the same moments: waking the event loop costs more than a check.
                long first = INTERVAL_NANOS - Math.floorMod(System.nanoTime(), INTERVAL_NANOS);
                ScheduledFuture<?> checks = channel.eventLoop()
                        .scheduleAtFixedRate(() -> check(handler), first, INTERVAL_NANOS, TimeUnit.NANOSECONDS);
                channel.closeFuture().addListener(closed -> checks.cancel(false));
            }
        }
    }

    /** Notifies every stream whose writability has changed since its last notification. */
    static void check(Http2ConnectionHandler handler) {
        try {
            // Setting the same window again changes nothing, and is the only way to request this check.
            Http2RemoteFlowController controller = handler.encoder().flowController();
            controller.initialWindowSize(controller.initialWindowSize());
        } catch (Http2Exception e) {
            LOG.debug("cannot check the streams of a connection", e);
        }
    }
}
