package dev.troupe.httpproxy;

import java.time.Duration;

/**
 * The timeouts and limits of a proxy.
 *
 * @param connectTimeout how long one backend may take to accept a connection, TLS included
 * @param answerTimeout how long a backend may be inactive before its response begins, and a client may read nothing of
 *     it
 * @param keepAlive how long an idle connection to a backend is kept. It must be shorter than the backends' own timeout,
 *     so that no request is sent on a connection that is being closed
 * @param maxConnections the maximum of connections from each event loop to one backend
 */
public record ProxySettings(Duration connectTimeout, Duration answerTimeout, Duration keepAlive, int maxConnections) {

    public ProxySettings {
        if (keepAlive.toSeconds() < 1 || maxConnections < 1) {
            throw new IllegalArgumentException("invalid connection limits: " + keepAlive + ", " + maxConnections);
        }
    }
}
