package dev.troupe.apicommands;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import javax.net.ssl.SSLContext;

/**
 * Initializes the JDK's TLS on another thread, while a command parses its options and its kubeconfig. Most of that time goes into
 * a table for the curve of the cluster's certificates, which the JDK computes at the first use in each process.
 */
final class TlsWarmUp {
    private TlsWarmUp() {}

    static void start() {
        Thread.ofPlatform().daemon().name("tls-warm-up").start(TlsWarmUp::run);
    }

    private static void run() {
        try {
            KeyPairGenerator keys = KeyPairGenerator.getInstance("EC");
            keys.initialize(new ECGenParameterSpec("secp256r1"));
            keys.generateKeyPair();
            SSLContext.getInstance("TLS");
        } catch (GeneralSecurityException _) {
            // The command reports this if it needs the algorithm.
        }
    }
}
