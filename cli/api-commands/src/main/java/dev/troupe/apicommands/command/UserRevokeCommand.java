package dev.troupe.apicommands.command;

import dev.troupe.api.Failures;
import dev.troupe.api.codec.TextFile;
import dev.troupe.apicommands.user.CertificateRevocations;
import dev.troupe.pki.KubeconfigContext;
import dev.troupe.pki.Pem;
import dev.troupe.pki.Pki;
import dev.troupe.pki.Revocation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe user revoke}. */
@Command(
        name = "revoke",
        description = "Makes lost certificates invalid on all control nodes. Other certificates stay valid.",
        mixinStandardHelpOptions = true)
final class UserRevokeCommand implements Callable<Integer> {
    private static final String PEM = "-----BEGIN";

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @ArgGroup(multiplicity = "1")
    private Lost lost = new Lost();

    /** What was lost. */
    static final class Lost {
        @Parameters(
                paramLabel = "NAME",
                description = "Revoke all certificates that this user has now. New ones are valid.")
        private String user = "";

        @Option(
                names = "--certificate",
                paramLabel = "FILE",
                description = "Revoke only the certificate in this kubeconfig or PEM file.")
        private @Nullable Path file;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Revocation made;
        if (lost.file == null) {
            made = CertificateRevocations.of(cluster.credentials()).revoke(lost.user);
        } else {
            X509Certificate certificate = read(lost.file);
            made = CertificateRevocations.of(cluster.credentials()).revoke(certificate);
        }
        System.out.printf("revoked: certificates of \"%s\" %s%n", made.user(), made.certificates());
        if (made.user().equals(Pki.ADMIN_USER)) {
            System.out.println("control nodes write a new certificate to their own kubeconfig; copy that file again");
        }
        return 0;
    }

    /** @throws IOException if the file contains no certificate */
    static X509Certificate read(Path file) throws IOException {
        String text = TextFile.read(file);
        try {
            if (text.contains(PEM)) {
                return Pem.parseCertificate(text);
            }
            KubeconfigContext kubeconfig = KubeconfigContext.first(file, text.getBytes(StandardCharsets.UTF_8));
            if (!kubeconfig.hasCertificate()) {
                throw new IllegalArgumentException("it is neither PEM nor a kubeconfig with client-certificate-data");
            }
            return Pem.parseCertificate(kubeconfig.certificatePem());
        } catch (IllegalArgumentException e) {
            throw new IOException("cannot read a certificate from " + file + ": " + Failures.text(e), e);
        }
    }
}
