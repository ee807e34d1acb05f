package dev.troupe.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.codec.TextFile;
import dev.troupe.api.codec.YamlDocuments;
import dev.troupe.pki.Identity;
import dev.troupe.pki.Pem;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Base64;
import javax.net.ssl.SSLContext;

/**
 * The content of a kubeconfig that Troupe wrote.
 *
 * @param server the URL of the API
 * @param authority the cluster's CA
 * @param tls trusts the cluster's CA and presents the administrator's certificate
 */
public record Credentials(URI server, X509Certificate authority, SSLContext tls) {

    /** @throws IOException if there is no such file, with {@code advice}, or it has another format */
    public static Credentials read(Path kubeconfig, String advice) throws IOException {
        if (!Files.exists(kubeconfig)) {
            throw new IOException(kubeconfig + " does not exist; " + advice);
        }
        try {
            JsonNode config = YamlDocuments.one(
                    TextFile.bytes(kubeconfig),
                    warning -> System.err.println("warning: " + kubeconfig + ": " + warning));
            JsonNode cluster = config.path("clusters").path(0).path("cluster");
            JsonNode user = config.path("users").path(0).path("user");
            X509Certificate authority = Pem.parseCertificate(decoded(cluster, "certificate-authority-data"));
            Identity identity =
                    Identity.parse(decoded(user, "client-certificate-data"), decoded(user, "client-key-data"));
            return new Credentials(
                    URI.create(text(cluster, "server")), authority, identity.tls(authority, InstantSource.system()));
        } catch (IllegalArgumentException e) {
            throw new IOException(kubeconfig + " is not a kubeconfig of Troupe: " + Failures.text(e), e);
        }
    }

    /** As {@link #read(Path, String)}, for the kubeconfig of a local cluster. */
    public static Credentials read(Path kubeconfig) throws IOException {
        return read(kubeconfig, "start the cluster with troupe up, or use --dir");
    }

    /** The same credentials for another server of the cluster. */
    public Credentials at(URI other) {
        return new Credentials(other, authority, tls);
    }

    private static String text(JsonNode parent, String field) {
        String text = Json.text(parent, field);
        if (text.isEmpty()) {
            throw new IllegalArgumentException("there is no " + field);
        }
        return text;
    }

    private static String decoded(JsonNode parent, String field) {
        return new String(Base64.getDecoder().decode(text(parent, field)), StandardCharsets.US_ASCII);
    }
}
