package dev.troupe.httpproxy;

import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpVersion;

/** Holds back a backend's response while the client cannot receive it. */
interface Backpressure {
    /** Holds back everything from now on. */
    void close();

    /** Releases what was held back, and what follows. */
    void open();

    /** The back-pressure for a response. An HTTP/2 connection keeps running, because it has other responses too. */
    static Backpressure of(HttpClientRequest request, HttpClientResponse answer) {
        return request.version() == HttpVersion.HTTP_2
                ? new Stream(answer)
                : Http1ReadThrottle.of(request.connection());
    }

    /** A response on a shared connection. */
    record Stream(HttpClientResponse answer) implements Backpressure {
        @Override
        public void close() {
            answer.pause();
        }

        @Override
        public void open() {
            answer.resume();
        }
    }
}
