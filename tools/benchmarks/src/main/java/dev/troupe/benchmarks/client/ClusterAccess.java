package dev.troupe.benchmarks.client;

import dev.troupe.api.Failures;
import dev.troupe.pki.KubeconfigContext;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Access to a cluster of any distribution, from the current context of a kubeconfig.
 *
 * @param server the URL of the API
 * @param tls trusts the cluster's CA, and presents the user's certificate if there is one
 * @param token the user's token; empty for a certificate
 * @param trust the cluster's CA alone, for other implementations of TLS
 * @param keys likewise the user's certificate; null for a token
 */
public record ClusterAccess(
        URI server,
        SSLContext tls,
        String token,
        TrustManagerFactory trust,
        @Nullable KeyManagerFactory keys) {
    private static final char[] NO_PASSWORD = new char[0];

    /** @throws IOException if the file is missing or incomplete, or the user needs a plugin or a password */
    public static ClusterAccess read(Path kubeconfig) throws IOException {
        try {
            KubeconfigContext context = KubeconfigContext.current(kubeconfig);
            String token = context.token();
            if (token.isEmpty() && !context.hasCertificate()) {
                throw new IOException(kubeconfig + " has neither a token nor a certificate for its current user");
            }
            SSLContext tls = SSLContext.getInstance("TLS");
            TrustManagerFactory trust = trusting(context.authorityPem());
            KeyManagerFactory keys = token.isEmpty() ? presenting(context.certificatePem(), context.keyPem()) : null;
            tls.init(keys == null ? null : keys.getKeyManagers(), trust.getTrustManagers(), null);
            return new ClusterAccess(context.server(), tls, token, trust, keys);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("cannot use " + kubeconfig + ": " + Failures.text(e), e);
        }
    }

    private static TrustManagerFactory trusting(String authority) throws GeneralSecurityException, IOException {
        KeyStore trusted = emptyStore();
        for (Certificate certificate : certificates(authority)) {
            trusted.setCertificateEntry("authority-" + trusted.size(), certificate);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(trusted);
        return factory;
    }

    private static KeyManagerFactory presenting(String certificate, String key)
            throws GeneralSecurityException, IOException {
        KeyStore own = emptyStore();
        own.setKeyEntry(
                "user",
                PrivateKeyPem.parse(key),
                NO_PASSWORD,
                certificates(certificate).toArray(Certificate[]::new));
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(own, NO_PASSWORD);
        return factory;
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        // PKCS12 would encrypt the key, slowly on purpose. This store only exists in memory.
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, NO_PASSWORD);
        return store;
    }

    private static Collection<? extends Certificate> certificates(String pem) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
    }
}
