package dev.troupe.cli.client;

import dev.troupe.api.Failures;
import dev.troupe.pki.Identity;
import dev.troupe.pki.KubeconfigContext;
import dev.troupe.pki.Pem;
import dev.troupe.pki.client.RestClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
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
            KubeconfigContext context = KubeconfigContext.first(kubeconfig);
            X509Certificate authority = Pem.parseCertificate(context.authorityPem());
            Identity identity = Identity.parse(context.certificatePem(), context.keyPem());
            return new Credentials(context.server(), authority, identity.tls(authority, InstantSource.system()));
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

    /** Begins a client for the API, as this user. */
    public RestClient.Builder client() {
        return RestClient.builder(server, tls).anyAddress();
    }
}
