package dev.troupe.httpproxy;

import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;

/**
 * Why no backend has sent a response.
 *
 * @param backend the last one that was tried
 */
public record ProxyFailure(Kind kind, Backend backend, Throwable cause) {
    /** Whether the connection or the response timed out. */
    public boolean timedOut() {
        return kind == Kind.LATE
                || cause instanceof ConnectTimeoutException
                || cause instanceof SslHandshakeTimeoutException;
    }

    /** The kind of failure. */
    public enum Kind {
        /** No connection: nothing was sent. */
        UNREACHABLE,
        /** It has accepted the connection but does not respond in time. */
        LATE,
        /** It closed the connection, or its response is not valid HTTP. */
        BROKEN
    }
}
