package dev.troupe.node.remote;

import dev.troupe.api.Failures;
import dev.troupe.pki.client.RestClient;
import dev.troupe.pki.client.RestResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The connection for lease requests to one control node. It opens when it is needed. Thread-safe. */
final class LeaseConnection implements AutoCloseable {
    private final String address;
    private final Supplier<SSLContext> tls;
    private final boolean oneOfMany;
    private @Nullable RestClient client;
    private boolean connected;
    private int timeouts;

    /** @param address {@code host:port} */
    LeaseConnection(String address, Supplier<SSLContext> tls, boolean oneOfMany) {
        this.address = address;
        this.tls = tls;
        this.oneOfMany = oneOfMany;
    }

    /** Whether a request needs no handshake. */
    synchronized boolean isConnected() {
        return connected;
    }

    /** How many requests in a row have timed out. */
    synchronized int timeouts() {
        return timeouts;
    }

    /** Closes the connection if the request fails: a hanging one would hang again. */
    synchronized CompletableFuture<RestResponse> send(String method, String path, Duration limit) {
        RestClient used = client(limit);
        return used.request(method, path)
                .timeout(limit)
                .sendAsync()
                .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((_, failure) -> ended(used, failure));
    }

    private RestClient client(Duration connectTimeout) {
        SSLContext current = tls.get();
        if (client != null && client.uses(current)) {
            return client;
        }
        close();
        client = ControlNodeClients.create(address, current, connectTimeout, oneOfMany);
        return client;
    }

    @SuppressWarnings("ReferenceEquality") // the very client of the request
    private synchronized void ended(RestClient used, @Nullable Throwable failure) {
        if (used != client) {
            return;
        }
        Throwable why = failure == null ? null : Failures.cause(failure);
        timeouts = why instanceof TimeoutException || why instanceof HttpTimeoutException ? timeouts + 1 : 0;
        connected = true;
        if (failure != null) {
            close();
        }
    }

    /** The next request opens it again. */
    @Override
    public synchronized void close() {
        RestClient open = client;
        client = null;
        connected = false;
        if (open != null) {
            open.close();
        }
    }
}
