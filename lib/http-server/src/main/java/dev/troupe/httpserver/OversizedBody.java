package dev.troupe.httpserver;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;

/**
 * Ends a request whose body was refused as too large. Some clients send all of it before they read, and would see only
 * a broken connection. So the rest is discarded while it keeps coming, for a minute at most.
 */
final class OversizedBody {
    private static final int CHECK_MILLIS = 3_000;
    private static final int MOST_CHECKS = 20;

    private OversizedBody() {}

    /** Call this on the event loop, when the response is complete. */
    static void finish(HttpServerRequest request, Vertx vertx) {
        if (request.version() == HttpVersion.HTTP_2) {
            request.response().reset();
        } else {
            closeWhenSilent(request, vertx, MOST_CHECKS);
        }
    }

    private static void closeWhenSilent(HttpServerRequest request, Vertx vertx, int checksLeft) {
        long before = request.bytesRead();
        vertx.setTimer(CHECK_MILLIS, timer -> {
            if (request.bytesRead() == before || checksLeft == 1) {
                request.connection().close();
            } else {
                closeWhenSilent(request, vertx, checksLeft - 1);
            }
        });
    }
}
