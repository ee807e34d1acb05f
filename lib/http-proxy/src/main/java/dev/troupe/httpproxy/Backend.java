package dev.troupe.httpproxy;

/**
 * A server to which a request may be forwarded.
 *
 * @param host the address of the server
 * @param protocol the protocol that the server speaks
 * @param name the DNS name that has led to the address, which TLS requests; empty for none
 */
public record Backend(String host, int port, Protocol protocol, String name) {
    private static final int MAX_PORT = 65_535;

    /** The protocol of a server. */
    public enum Protocol {
        /** HTTP/1.1. */
        HTTP,
        /** HTTP/1.1 over TLS; the certificate is not checked, because a pod's is unknown. */
        HTTPS,
        /** HTTP/2 without TLS, from the first byte. */
        H2C,
        /** HTTP/2 over TLS, as unchecked as HTTPS. */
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

    /** Creates a backend that is known only by its address. */
    public Backend(String host, int port, Protocol protocol) {
        this(host, port, protocol, "");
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
