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
     * @param oneOfMany whether many workers share the JVM
     */
    static RestClient create(String address, SSLContext tls, Duration connectTimeout, boolean oneOfMany) {
        RestClient.Builder builder = RestClient.builder(URI.create("https://" + address), tls)
                .anyAddress()
                .version(HttpClient.Version.HTTP_2)
                .connectTimeout(connectTimeout);
        return (oneOfMany ? builder.singleThread() : builder).build();
    }
}
