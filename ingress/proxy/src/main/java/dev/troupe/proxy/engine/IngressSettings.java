package dev.troupe.proxy.engine;

import com.typesafe.config.Config;
import dev.troupe.api.IpNetwork;
import java.time.Duration;
import java.util.List;

/**
 * The section {@code troupe.ingress}.
 *
 * @param enabled whether this node serves Ingresses
 * @param httpPort the port for HTTP at the node's address
 * @param httpsPort the port for HTTPS at the node's address
 * @param eventLoops threads that serve connections
 * @param nativeTls whether to use BoringSSL for TLS if it can be loaded
 * @param connectTimeout how long one pod may take to accept a connection
 * @param answerTimeout how long a pod may be inactive before its response begins, and a client may read nothing of it
 * @param idleTimeout how long a client may take to send the head of a request, after it has connected or received its
 *     last response
 * @param maxConnections the maximum of client connections
 * @param trustedProxies the networks of proxies whose statements about their clients are believed
 * @param proxyProtocol whether these may begin a connection with the header of the PROXY protocol
 * @param accessLog whether each request is logged
 */
public record IngressSettings(
        boolean enabled,
        int httpPort,
        int httpsPort,
        int eventLoops,
        boolean nativeTls,
        Duration connectTimeout,
        Duration answerTimeout,
        Duration idleTimeout,
        int maxConnections,
        List<IpNetwork> trustedProxies,
        boolean proxyProtocol,
        boolean accessLog) {
    private static final int MAX_PORT = 65_535;

    public IngressSettings {
        for (int port : new int[] {httpPort, httpsPort}) {
            if (port < 0 || port > MAX_PORT) {
                throw new IllegalArgumentException("troupe.ingress has an invalid port: " + port);
            }
        }
        if (idleTimeout.toMillis() < 1 || maxConnections < 1) {
            throw new IllegalArgumentException(
                    "troupe.ingress allows no connections: " + idleTimeout + ", " + maxConnections);
        }
        if (proxyProtocol && trustedProxies.isEmpty()) {
            throw new IllegalArgumentException("troupe.ingress.proxy-protocol needs troupe.ingress.trusted-proxies");
        }
        if (eventLoops < 1) {
            throw new IllegalArgumentException("troupe.ingress.event-loops must be at least 1: " + eventLoops);
        }
    }

    private static IpNetwork range(String text) {
        return IpNetwork.read(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        "troupe.ingress.trusted-proxies must have ranges such as 192.0.2.0/24 or 192.0.2.7/32: "
                                + text));
    }

    /** Reads them from a configuration that contains the whole of {@code troupe}. */
    public static IngressSettings from(Config root) {
        Config ingress = root.getConfig("troupe.ingress");
        return new IngressSettings(
                ingress.getBoolean("enabled"),
                ingress.getInt("http-port"),
                ingress.getInt("https-port"),
                ingress.getInt("event-loops"),
                ingress.getBoolean("native-tls"),
                ingress.getDuration("connect-timeout"),
                ingress.getDuration("answer-timeout"),
                ingress.getDuration("idle-timeout"),
                ingress.getInt("max-connections"),
                ingress.getStringList("trusted-proxies").stream()
                        .map(IngressSettings::range)
                        .toList(),
                ingress.getBoolean("proxy-protocol"),
                ingress.getBoolean("access-log"));
    }
}
