package dev.troupe.node.remote;

import dev.troupe.pki.client.RestClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import javax.net.ssl.SSLContext;

/** How a worker connects to control nodes. */
final class ControlNodeClients {
    private ControlNodeClients() {}

    /**
     * A client whose requests share one connection. Each request names its own timeout.
     *
     * @param address {@code host:port}
     * @param tls presents this node's certificate and trusts the cluster's CA only
     */
    static RestClient create(String address, SSLContext tls, Duration connectTimeout) {
        return builder(address, tls, connectTimeout).build();
    }

    /** As {@link #create}, with virtual threads. Not for the lease: it must not wait for one of their few carriers. */
    static RestClient createForFeed(String address, SSLContext tls, Duration connectTimeout) {
        return builder(address, tls, connectTimeout).virtualThreads().build();
    }

    private static RestClient.Builder builder(String address, SSLContext tls, Duration connectTimeout) {
        return RestClient.builder(URI.create("https://" + address), tls)
                .anyAddress()
                .version(HttpClient.Version.HTTP_2)
                .connectTimeout(connectTimeout);
    }
}
