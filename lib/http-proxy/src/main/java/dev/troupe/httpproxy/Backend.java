package dev.troupe.httpproxy;

import io.vertx.core.net.TrustOptions;
import org.jspecify.annotations.Nullable;

/**
 * A server to which a request may be forwarded.
 *
 * @param host the address of the server
 * @param protocol the protocol that the server speaks
 * @param name the DNS name that has led to the address, which TLS requests; empty for none
 * @param trust the CAs with which TLS verifies the certificate for that name; null to accept any certificate
 */
public record Backend(
        String host,
        int port,
        Protocol protocol,
        String name,
        @Nullable TrustOptions trust) {
    private static final int MAX_PORT = 65_535;

    /** The protocol of a server. */
    public enum Protocol {
        /** HTTP/1.1. */
        HTTP,
        /** HTTP/1.1 over TLS; the certificate is checked only with {@link Backend#trust}, because a pod's is unknown. */
        HTTPS,
        /** HTTP/2 without TLS, from the first byte. */
        H2C,
        /** HTTP/2 over TLS, whose certificate is never checked. */
        H2;

        boolean isTls() {
            return this == HTTPS || this == H2;
        }

        boolean isHttp2() {
            return this == H2C || this == H2;
        }
    }

    public Backend {
        if (port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException("not a port: " + port);
        }
    }

    /** Creates a backend whose certificate is not verified. */
    public Backend(String host, int port, Protocol protocol, String name) {
        this(host, port, protocol, name, null);
    }

    /** Creates a backend that is known only by its address. */
    public Backend(String host, int port, Protocol protocol) {
        this(host, port, protocol, "");
    }

    /** Returns the same server with HTTPS, and with a certificate that one of these CAs must have issued for its name. */
    public Backend verifiedBy(TrustOptions authorities) {
        return new Backend(host, port, Protocol.HTTPS, name, authorities);
    }

    /** Returns {@code host:port} as it is written in URLs. */
    public String authority() {
        return bracketed() + ':' + port;
    }

    /** The host as in URLs. */
    String bracketed() {
        return host.indexOf(':') < 0 ? host : '[' + host + ']';
    }
}
