package dev.troupe.httpproxy;

import io.vertx.core.net.TCPSSLOptions;
import java.util.List;

/**
 * The TLS versions and ciphers that every port of Troupe accepts: TLS 1.3, or TLS 1.2 with forward secrecy and
 * authenticated encryption (AEAD). All browsers and clients of the last ten years support both.
 */
public final class TlsSuites {
    /** The allowed cipher suites by their names in the JDK, the preferred one first. */
    public static final List<String> ALLOWED = List.of(
            "TLS_AES_128_GCM_SHA256",
            "TLS_AES_256_GCM_SHA384",
            "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

    private TlsSuites() {}

    /** Allows no others. */
    public static void restrict(TCPSSLOptions options) {
        ALLOWED.forEach(options::addEnabledCipherSuite);
    }
}
