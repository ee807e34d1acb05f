package dev.troupe.httpproxy;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * The clients' connections of one event loop. A connection without a request is closed after a while: one that waits
 * for the next request, and one whose client never completes a request's head. Those with a request, and upgraded ones,
 * are not limited. If the maximum is reached, a new connection replaces the one that has been idle longest; if none is
 * idle, the new one is closed.
 *
 * <p>This uses the connection's Netty channel, which is not part of Vert.x's public API: only the channel reports the
 * end of an upgraded connection.
 */
public final class IdleConnectionLimiter {
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int SWEEPS_A_TIMEOUT = 20;

    private final ConnectionLimit room;
    private final Duration idleTimeout;
    private final LongSupplier nanoTime;
    private final Map<HttpConnection, Integer> requests = new HashMap<>();
    /** The time since which each connection has been idle; the longest comes first. */
    private final LinkedHashMap<HttpConnection, Long> idle = new LinkedHashMap<>();

    /** The maximum number of connections, shared by several event loops. */
    public static final class ConnectionLimit {
        private final int max;
        private final AtomicInteger open = new AtomicInteger();

        public ConnectionLimit(int max) {
            if (max < 1) {
                throw new IllegalArgumentException("the maximum of connections must be positive: " + max);
            }
            this.max = max;
        }

        /** The current number of connections. */
        public int open() {
            return open.get();
        }
    }

    /** @param nanoTime a clock like {@link System#nanoTime} */
    public IdleConnectionLimiter(ConnectionLimit room, Duration idleTimeout, LongSupplier nanoTime) {
        this.room = room;
        this.idleTimeout = idleTimeout;
        this.nanoTime = nanoTime;
    }

    /** Starts to check for idle connections; on the event loop. */
    public void watch(Vertx vertx) {
        vertx.setPeriodic(Math.max(1, idleTimeout.toMillis() / SWEEPS_A_TIMEOUT), fired -> endIdle());
    }

    /** A client has connected. */
    public void opened(HttpConnection connection) {
        idle.put(connection, nanoTime.getAsLong());
        VertxInternals.channel(connection).closeFuture().addListener(closed -> forget(connection));
        if (room.open.incrementAndGet() > room.max) {
            idle.pollFirstEntry().getKey().close();
        }
    }

    private void forget(HttpConnection connection) {
        room.open.decrementAndGet();
        idle.remove(connection);
        requests.remove(connection);
    }

    /** The head of a request has arrived. Uses the response's end handler. */
    public void begun(HttpServerRequest request) {
        HttpConnection connection = request.connection();
        HttpServerResponse response = request.response();
        idle.remove(connection);
        requests.merge(connection, 1, Integer::sum);
        AtomicBoolean isOver = new AtomicBoolean();
        Runnable end = () -> {
            if (response.getStatusCode() != SWITCHING_PROTOCOLS && !isOver.getAndSet(true)) {
                ended(connection);
            }
        };
        response.endHandler(ended -> end.run());
        if (request.version() == HttpVersion.HTTP_2) {
            // A client can cancel its request and keep the connection.
            ResponseTracker.whenEnded(request, end);
        }
    }

    private void ended(HttpConnection connection) {
        Integer before = requests.get(connection);
        if (before == null) {
            return; // the connection has ended too
        }
        if (before > 1) {
            requests.put(connection, before - 1);
        } else {
            requests.remove(connection);
            idle.put(connection, nanoTime.getAsLong());
        }
    }

    /** Closes the connections that have been idle for too long. */
    void endIdle() {
        long now = nanoTime.getAsLong();
        Iterator<Map.Entry<HttpConnection, Long>> all = idle.entrySet().iterator();
        while (all.hasNext()) {
            Map.Entry<HttpConnection, Long> longest = all.next();
            if (now - longest.getValue() < idleTimeout.toNanos()) {
                return;
            }
            all.remove();
            longest.getKey().close();
        }
    }
}
