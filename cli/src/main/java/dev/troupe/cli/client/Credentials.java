package dev.troupe.cli.client;

import dev.troupe.api.Failures;
import dev.troupe.pki.Authorities;
import dev.troupe.pki.AuthorityTrust;
import dev.troupe.pki.CredentialPlugin;
import dev.troupe.pki.KubeconfigContext;
import dev.troupe.pki.Pem;
import dev.troupe.pki.UserKey;
import dev.troupe.pki.client.RestClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * A cluster and a user from a kubeconfig.
 *
 * @param server the URL of the API
 * @param authority the cluster's CA
 * @param tls trusts the cluster's CA, and presents the user's certificate if there is one
 * @param token the user's bearer token; empty for none
 */
public record Credentials(URI server, X509Certificate authority, SSLContext tls, String token) {
    /** Reads a kubeconfig's current context. */
    public static Credentials read(Path kubeconfig) throws IOException {
        if (!Files.exists(kubeconfig)) {
            throw new IOException(kubeconfig + " does not exist; start the cluster with troupe up, or use --dir");
        }
        return of(context(List.of(kubeconfig), ""));
    }

    /** As {@link KubeconfigContext#merged}, with the files' names in each error. */
    static KubeconfigContext context(List<Path> files, String name) throws IOException {
        try {
            return KubeconfigContext.merged(files, name);
        } catch (IllegalArgumentException e) {
            throw unusable(files.stream().map(Path::toString).collect(Collectors.joining(", ")), e);
        }
    }

    /** Runs the user's credential plugin, if there is one. */
    static Credentials of(KubeconfigContext context) throws IOException {
        try {
            if (!context.unsupportedFields().isEmpty()) {
                throw new IllegalArgumentException(
                        "troupe does not support " + String.join(" and ", context.unsupportedFields()));
            }
            Authorities authorities = Authorities.of(Pem.parseCertificates(context.authorityPem()));
            CredentialPlugin.Issued user = user(context);
            SSLContext tls = user.certificatePem().isEmpty()
                    ? trusting(authorities)
                    : UserKey.identity(user.certificatePem(), user.keyPem()).tls(authorities, InstantSource.system());
            return new Credentials(context.server(), authorities.certificates().getFirst(), tls, user.token());
        } catch (IllegalArgumentException | GeneralSecurityException e) {
            throw unusable(context.file().toString(), e);
        }
    }

    static X509Certificate authority(KubeconfigContext context) throws IOException {
        try {
            return Pem.parseCertificate(context.authorityPem());
        } catch (IllegalArgumentException e) {
            throw unusable(context.file().toString(), e);
        }
    }

    private static CredentialPlugin.Issued user(KubeconfigContext context) throws IOException {
        if (context.hasCertificate()) {
            return new CredentialPlugin.Issued(context.token(), context.certificatePem(), context.keyPem());
        }
        if (!context.token().isEmpty()) {
            return new CredentialPlugin.Issued(context.token(), "", "");
        }
        return context.plugin()
                .orElseThrow(() -> new IllegalArgumentException("the user has no certificate, token or exec"))
                .run();
    }

    private static SSLContext trusting(Authorities authorities) throws GeneralSecurityException {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {new AuthorityTrust(authorities, InstantSource.system())}, null);
        return tls;
    }

    private static IOException unusable(String files, Exception cause) {
        return new IOException("cannot use the kubeconfig " + files + ": " + Failures.text(cause), cause);
    }

    /** The same credentials for another server of the cluster. */
    public Credentials at(URI other) {
        return new Credentials(other, authority, tls, token);
    }

    /** Begins a client for the API, as this user. */
    public RestClient.Builder client() {
        return RestClient.builder(server, tls).bearerToken(token).anyAddress();
    }

    /** Without the token. */
    @Override
    public String toString() {
        return "credentials for " + server;
    }
}
