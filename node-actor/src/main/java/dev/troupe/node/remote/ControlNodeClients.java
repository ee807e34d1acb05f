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
     * @param virtualThreads only for many workers in one JVM: a virtual thread waits for others that compute or read files
     */
    static RestClient create(String address, SSLContext tls, Duration connectTimeout, boolean virtualThreads) {
        RestClient.Builder builder = RestClient.builder(URI.create("https://" + address), tls)
                .anyAddress()
                .version(HttpClient.Version.HTTP_2)
                .connectTimeout(connectTimeout);
        return (virtualThreads ? builder.virtualThreads() : builder).build();
    }
}
