package dev.troupe.benchmarks.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Base64;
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
        JsonNode config = new YAMLMapper().readTree(kubeconfig.toFile());
        JsonNode context = named(config, "context", Json.text(config, "current-context"));
        JsonNode cluster = named(config, "cluster", Json.text(context, "cluster"));
        JsonNode user = named(config, "user", Json.text(context, "user"));
        String token = user.has("tokenFile")
                ? Files.readString(sibling(kubeconfig, Json.text(user, "tokenFile")))
                        .strip()
                : Json.text(user, "token");
        byte[] authority = content(kubeconfig, cluster, "certificate-authority");
        byte[] certificate = content(kubeconfig, user, "client-certificate");
        byte[] key = content(kubeconfig, user, "client-key");
        if (authority.length == 0) {
            throw new IOException(kubeconfig + " has no certificate-authority for its current cluster");
        }
        if (token.isEmpty() && (certificate.length == 0 || key.length == 0)) {
            throw new IOException(kubeconfig + " has neither a token nor a certificate for its current user");
        }
        try {
            SSLContext tls = SSLContext.getInstance("TLS");
            TrustManagerFactory trust = trusting(authority);
            KeyManagerFactory keys = token.isEmpty() ? presenting(certificate, key) : null;
            tls.init(keys == null ? null : keys.getKeyManagers(), trust.getTrustManagers(), null);
            return new ClusterAccess(URI.create(Json.text(cluster, "server")), tls, token, trust, keys);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("cannot use the certificates in " + kubeconfig + ": " + Failures.text(e), e);
        }
    }

    /** The entry of that name in the list of clusters, contexts or users. */
    private static JsonNode named(JsonNode config, String kind, String name) throws IOException {
        for (JsonNode entry : config.path(kind + "s")) {
            if (Json.text(entry, "name").equals(name)) {
                return entry.path(kind);
            }
        }
        throw new IOException("the kubeconfig has no " + kind + " \"" + name + '"');
    }

    /** The content of a field: from its variant with data, or from a file; empty without both. */
    private static byte[] content(Path kubeconfig, JsonNode parent, String field) throws IOException {
        String data = Json.text(parent, field + "-data");
        String file = Json.text(parent, field);
        return !data.isEmpty()
                ? Base64.getDecoder().decode(data)
                : file.isEmpty() ? new byte[0] : Files.readAllBytes(sibling(kubeconfig, file));
    }

    private static Path sibling(Path kubeconfig, String file) {
        return kubeconfig.toAbsolutePath().resolveSibling(file);
    }

    private static TrustManagerFactory trusting(byte[] authority) throws GeneralSecurityException, IOException {
        KeyStore trusted = emptyStore();
        for (Certificate certificate : certificates(authority)) {
            trusted.setCertificateEntry("authority-" + trusted.size(), certificate);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(trusted);
        return factory;
    }

    private static KeyManagerFactory presenting(byte[] certificate, byte[] key)
            throws GeneralSecurityException, IOException {
        KeyStore own = emptyStore();
        own.setKeyEntry(
                "user",
                PrivateKeyPem.parse(new String(key, StandardCharsets.US_ASCII)),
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

    private static Collection<? extends Certificate> certificates(byte[] pem) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem));
    }
}
