package dev.troupe.pki;

import dev.troupe.host.file.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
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

/**
 * The certificates of a cluster in a directory: {@code ca}, {@code server} and {@code admin}, each as {@code .crt} and
 * {@code .key}.
 *
 * @param authority the CA
 * @param serverFile the API server's identity
 * @param adminFile a client in {@code system:masters}
 */
public record Pki(CertificateAuthority authority, IdentityFile serverFile, IdentityFile adminFile) {
    /** The group with all permissions. */
    public static final String MASTERS = "system:masters";

    /** The user of the admin certificate. */
    public static final String ADMIN_USER = "kubernetes-admin";

    private static final List<String> SERVICE_NAMES = List.of(
            "kubernetes",
            "kubernetes.default",
            "kubernetes.default.svc",
            "kubernetes.default.svc.cluster.local",
            "localhost");
    private static final List<String> SERVICE_ADDRESSES = List.of("127.0.0.1", "10.96.0.1");

    /** The API server's current identity. */
    public Identity server() {
        return serverFile.get();
    }

    /** The administrator's current identity. */
    public Identity admin() {
        return adminFile.get();
    }

    /**
     * Opens the directory. Creates missing certificates, and renews those that expire soon or lack an address. Several
     * nodes of a machine may do so at the same time.
     *
     * @param addresses the server's IP addresses, in addition to the usual ones
     * @param names further DNS names
     */
    public static Pki open(Path directory, Collection<String> addresses, Collection<String> names, Instant now)
            throws IOException {
        DurableFiles.createDirectories(directory);
        CertificateAuthority authority = authority(directory, now);
        IdentityFile[] opened = new IdentityFile[2];
        withLock(directory, () -> {
            Set<String> wanted = new LinkedHashSet<>(SERVICE_NAMES);
            wanted.addAll(SERVICE_ADDRESSES);
            Stream.concat(names.stream(), addresses.stream())
                    .map(CertificateAuthority::plain)
                    .forEach(wanted::add);
            opened[0] = loadOrRenew(directory, "server", before -> server(before, authority, wanted, now));
            opened[1] = loadOrRenew(
                    directory,
                    "admin",
                    before -> before != null && !RotationDeadline.isDue(before.certificate(), now)
                            ? before
                            : authority.client(ADMIN_USER, List.of(MASTERS), now));
        });
        return new Pki(authority, opened[0], opened[1]);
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
                                : authority.client(ADMIN_USER, List.of(MASTERS), now)));
    }

    /** An operation on files that only one node may perform at a time. */
    public interface Work {
        void run() throws IOException;
    }

    /** Runs the operation while no other node of this machine uses this directory's certificates. */
    public static void withLock(Path directory, Work work) throws IOException {
        synchronized (Pki.class) { // the file lock below applies to the whole JVM
            try (FileChannel key = FileChannel.open(directory.resolve("ca.key"), StandardOpenOption.WRITE);
                    FileLock held = key.lock()) {
                work.run();
            }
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
            boolean due = RotationDeadline.isDue(before.certificate(), now);
            if (!due && covered.containsAll(wanted)) {
                return before;
            }
            if (due) {
                names.addAll(covered);
            }
        }
        return authority.server("kube-apiserver", List.copyOf(names), now);
    }

    private static CertificateAuthority authority(Path directory, Instant now) throws IOException {
        Path certificate = directory.resolve("ca.crt");
        Path key = directory.resolve("ca.key");
        if (Files.exists(certificate)) {
            return new CertificateAuthority(Identity.read(certificate, key));
        }
        CertificateAuthority made = CertificateAuthority.create("troupe-ca", now);
        made.self().write(certificate, key);
        return made;
    }
}
