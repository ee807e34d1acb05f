package dev.troupe.httpproxy;

/**
 * A server to which a request may be forwarded.
 *
 * @param host its address
 * @param protocol that it uses
 */
public record Backend(String host, int port, Protocol protocol) {
    private static final int MAX_PORT = 65_535;

    /** The protocol of a server. */
    public enum Protocol {
        /** HTTP/1.1. */
        HTTP,
        /** HTTP/1.1 over TLS; the certificate is not checked, because a pod's is unknown. */
        HTTPS,
        /** HTTP/2 without TLS, from the first byte. */
        H2C
    }

    public Backend {
        if (port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException("not a port: " + port);
        }
    }

    /** {@code host:port}, as in URLs. */
    public String authority() {
        return urlHost() + ':' + port;
    }

    /** An IPv6 address in brackets, without which Vert.x refuses it as the host of a request. */
    String urlHost() {
        return host.indexOf(':') < 0 ? host : '[' + host + ']';
    }
}
