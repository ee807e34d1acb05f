package dev.troupe.pki;

import dev.troupe.api.Failures;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.file.LockFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The certificates of a cluster in a directory: {@code ca}, {@code server} and {@code admin}, each as {@code .crt} and
 * {@code .key}.
 *
 * @param authorityFile the CA that signs
 * @param trusted the CAs whose certificates are accepted
 * @param serverFile the API server's identity
 * @param adminFile a client in {@code system:masters}
 */
public record Pki(
        Path directory,
        IdentityFile authorityFile,
        AuthorityFile trusted,
        IdentityFile serverFile,
        IdentityFile adminFile) {
    /** The group with all permissions. */
    public static final String MASTERS = "system:masters";

    /** The user of the admin certificate. */
    public static final String ADMIN_USER = "kubernetes-admin";

    /** The common name of a cluster's first CA. Those of its successors begin with it. */
    public static final String CA_NAME = "troupe-ca";

    private static final List<String> SERVICE_NAMES = List.of(
            "kubernetes",
            "kubernetes.default",
            "kubernetes.default.svc",
            "kubernetes.default.svc.cluster.local",
            "localhost");
    private static final List<String> SERVICE_ADDRESSES = List.of("127.0.0.1", "10.96.0.1");

    /** Returns the CA that signs now. A rotation replaces it, so do not keep it. */
    public CertificateAuthority authority() {
        return new CertificateAuthority(authorityFile.get());
    }

    /**
     * Returns the certificates that the API server sends after its own. Clients that know only an earlier CA need the first
     * ones. Machines that join know only the hash of the CA's key, and need the last one.
     */
    public List<X509Certificate> issuers(X509Certificate server) {
        X509Certificate issuer =
                trusted.issuerOf(server).orElseGet(() -> trusted.certificates().getFirst());
        try {
            return Stream.concat(CaFiles.crossChain(directory, issuer).stream(), Stream.of(issuer))
                    .toList();
        } catch (IOException e) {
            LoggerFactory.getLogger(Pki.class)
                    .warn("clients that know only an earlier CA will refuse the API: {}", Failures.text(e));
            return List.of(issuer);
        }
    }

    /** Returns the API server's current identity. */
    public Identity server() {
        return serverFile.get();
    }

    /** Returns the administrator's current identity. */
    public Identity admin() {
        return adminFile.get();
    }

    /**
     * Opens the directory. Creates missing certificates, and renews those that expire soon, lack an address, or are of an earlier CA. Several
     * nodes of a machine may do so at the same time.
     *
     * @param addresses the server's IP addresses, in addition to the usual ones
     * @param names further DNS names
     */
    public static Pki open(Path directory, Collection<String> addresses, Collection<String> names, Instant now)
            throws IOException {
        DurableFiles.createDirectories(directory);
        createAuthority(directory, now);
        IdentityFile[] opened = new IdentityFile[3];
        withLock(directory, () -> {
            CaFiles.repair(directory);
            opened[2] = new IdentityFile(directory.resolve(CaFiles.CERTIFICATE), directory.resolve(CaFiles.KEY));
            CertificateAuthority authority = new CertificateAuthority(opened[2].get());
            Set<String> wanted = new LinkedHashSet<>(SERVICE_NAMES);
            wanted.addAll(SERVICE_ADDRESSES);
            Stream.concat(names.stream(), addresses.stream())
                    .map(CertificateAuthority::plain)
                    .forEach(wanted::add);
            opened[0] = loadOrRenew(directory, "server", before -> server(before, authority, wanted, now));
            opened[1] = loadOrRenew(
                    directory,
                    "admin",
                    before -> before != null && !isDue(before, authority, now)
                            ? before
                            : authority.client(ADMIN_USER, List.of(MASTERS), now));
        });
        return new Pki(directory, opened[2], new AuthorityFile(directory), opened[0], opened[1]);
    }

    /** Creates a new administrator's certificate in the directory if the current one is one of {@code refused}. */
    public void replaceAdmin(Path directory, Predicate<X509Certificate> refused, Instant now) throws IOException {
        withLock(
                directory,
                () -> loadOrRenew(
                        directory,
                        "admin",
                        before -> before != null && !refused.test(before.certificate())
                                ? before
                                : authority().client(ADMIN_USER, List.of(MASTERS), now)));
    }

    /** An operation on files that only one node may perform at a time. */
    public interface Work {
        void run() throws IOException;
    }

    /** Runs the operation while no other node of this machine uses this directory's certificates. */
    public static void withLock(Path directory, Work work) throws IOException {
        try (LockFile _ = LockFile.acquire(directory.resolve(".lock"))) {
            work.run();
        }
    }

    /**
     * The key pair with this name after {@code renewal}, which receives the existing one, or null if it is missing or
     * damaged.
     */
    private static IdentityFile loadOrRenew(Path directory, String name, UnaryOperator<@Nullable Identity> renewal)
            throws IOException {
        Path certificate = directory.resolve(name + ".crt");
        Path key = directory.resolve(name + ".key");
        Identity before = null;
        if (Identity.isStored(certificate, key)) {
            Identity read = Identity.read(certificate, key);
            before = NodeIdentity.isPair(read) ? read : null;
        }
        Identity after = renewal.apply(before);
        if (after != null && !after.equals(before)) {
            after.write(certificate, key);
        }
        return new IdentityFile(certificate, key);
    }

    /**
     * A renewed certificate keeps its previous names: nodes of one machine share it, and each knows only its own names.
     */
    private static Identity server(
            @Nullable Identity before, CertificateAuthority authority, Set<String> wanted, Instant now) {
        Set<String> names = new LinkedHashSet<>(wanted);
        if (before != null) {
            Set<String> covered = NodeIdentity.alternativeNames(before.certificate());
            boolean due = isDue(before, authority, now);
            if (!due && covered.containsAll(wanted)) {
                return before;
            }
            if (due) {
                names.addAll(covered);
            }
        }
        return authority.server("kube-apiserver", List.copyOf(names), now);
    }

    private static boolean isDue(Identity identity, CertificateAuthority authority, Instant now) {
        return authority.isDue(identity.certificate(), now) || !authority.hasSigned(identity.certificate());
    }

    private static void createAuthority(Path directory, Instant now) throws IOException {
        Path certificate = directory.resolve("ca.crt");
        Path key = directory.resolve("ca.key");
        if (!Files.exists(certificate)) {
            if (Files.exists(directory.resolve("server.crt"))) {
                // Another CA would lock out all nodes, and its key would replace the one that protects the Secrets.
                throw new IOException(
                        certificate + " is missing, but this node has had a CA. Copy the file from another"
                                + " node, or from certificate-authority-data in a kubeconfig");
            }
            CertificateAuthority.create(CA_NAME, now).self().write(certificate, key);
        }
    }
}
