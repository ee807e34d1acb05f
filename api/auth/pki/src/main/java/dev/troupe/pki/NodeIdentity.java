package dev.troupe.pki;

import dev.troupe.api.Authority;
import dev.troupe.host.file.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x500.X500Name;

/**
 * The certificate that a node uses for other nodes, both as a server and as a client: for the user
 * {@code system:node:NAME}, and the node's name and addresses. Stored as {@code node.crt} and {@code node.key}
 * (PKCS#8), beside the certificate of the CA, {@code ca.crt}; all are PEM.
 */
public final class NodeIdentity {
    /** The group of every node. */
    public static final String NODES = "system:nodes";

    /** The group of nodes that serve the API; they have access to the pods of any node. */
    public static final String CONTROL_NODES = "troupe:control-nodes";

    /**
     * The ciphers between control nodes, the preferred one first. A JVM uses the processor's AES instructions only in optimized code,
     * which a node with one core never has. Without them AES is so slow that a large message holds heartbeats back.
     */
    public static final List<String> SUITES =
            List.of("TLS_CHACHA20_POLY1305_SHA256", "TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384");

    /** The prefix of the user names of nodes. */
    public static final String USER_PREFIX = "system:node:";

    /** The type number of IP addresses in a certificate's alternative names, RFC 5280, 4.2.1.6. */
    private static final Integer IP_ADDRESS = 7;

    private NodeIdentity() {}

    /** The role of a node in its certificate. */
    public enum Role {
        /** Serves the API and hosts shards. */
        CONTROL(List.of(NODES, CONTROL_NODES)),
        /** Runs pods only. */
        WORKER(List.of(NODES));

        private final List<String> groups;

        Role(List<String> groups) {
            this.groups = groups;
        }
    }

    /**
     * Reads the node's identity from its directory. Creates it if it is missing, and replaces it if it expires within
     * 30 days, lacks an address or the role, or was signed by another CA.
     *
     * @param authority the CA, with its key
     * @param name the node's name in the API
     * @param addresses the IP addresses for connections from other nodes
     * @throws IOException if the files cannot be read or written
     */
    public static Identity open(
            Path directory, CertificateAuthority authority, String name, List<String> addresses, Role role, Instant now)
            throws IOException {
        DurableFiles.createDirectories(directory);
        Path certificate = directory.resolve("node.crt");
        Path key = directory.resolve("node.key");
        writeAuthority(directory.resolve("ca.crt"), authority.self().certificatePem());
        String user = USER_PREFIX + name;
        List<String> names = joined(name, addresses);
        if (Identity.isStored(certificate, key)) {
            Identity existing = Identity.read(certificate, key);
            if (isFor(existing.certificate(), user, role, names)
                    && !authority.isDue(existing.certificate(), now)
                    && authority.hasSigned(existing.certificate())
                    && isPair(existing)) {
                return existing;
            }
        }
        Identity issued = authority.node(user, role.groups, names, now);
        issued.write(certificate, key);
        return issued;
    }

    /**
     * Signs a certificate for a node that keeps its private key.
     *
     * @param name the node's name in the API
     * @param reachedBy the name and the IP addresses for the certificate
     */
    public static X509Certificate certify(
            CertificateAuthority authority,
            PublicKey key,
            String name,
            List<String> reachedBy,
            Role role,
            Instant now) {
        return authority.nodeCertificate(key, USER_PREFIX + name, role.groups, reachedBy, now);
    }

    private static List<String> joined(String name, List<String> addresses) {
        List<String> all = new ArrayList<>(List.of(name));
        all.addAll(addresses);
        return all;
    }

    /** Keeps the other CAs of a rotation. */
    private static void writeAuthority(Path file, String pem) throws IOException {
        if (!Files.exists(file) || !Files.readString(file).contains(pem)) {
            DurableFiles.write(file, DurableFiles.Access.READABLE, pem);
        }
    }

    private static boolean isFor(X509Certificate certificate, String user, Role role, List<String> names)
            throws IOException {
        X500Principal subject =
                new X500Principal(CertificateAuthority.name(user, role.groups).getEncoded());
        return certificate.getSubjectX500Principal().equals(subject)
                && names.stream().map(CertificateAuthority::plain).allMatch(alternativeNames(certificate)::contains);
    }

    /** Returns whether the CA has issued the certificate to this node, in either role, and it has not expired. */
    public static boolean isOfNode(
            X509Certificate certificate, String name, CertificateAuthority authority, Instant now) {
        try {
            Role role = isOfControlNode(certificate) ? Role.CONTROL : Role.WORKER;
            return isFor(certificate, USER_PREFIX + name, role, List.of())
                    && authority.hasSigned(certificate)
                    && certificate.getNotAfter().toInstant().isAfter(now);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether the key matches the certificate; it may not after a crash between writing the two files. */
    public static boolean isPair(Identity identity) {
        byte[] proof = {1};
        try {
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(identity.key());
            signature.update(proof);
            byte[] signed = signature.sign();
            signature.initVerify(identity.certificate().getPublicKey());
            signature.update(proof);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Returns the IP addresses in a certificate. */
    public static List<String> addresses(X509Certificate certificate) {
        try {
            Collection<List<?>> entries = certificate.getSubjectAlternativeNames();
            return entries == null
                    ? List.of()
                    : entries.stream()
                            .filter(entry -> entry.get(0).equals(IP_ADDRESS))
                            .map(NodeIdentity::name)
                            .toList();
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }

    /** Returns the DNS names and IP addresses in a certificate. */
    public static Set<String> alternativeNames(X509Certificate certificate) {
        Set<String> names = new HashSet<>();
        try {
            Collection<List<?>> entries = certificate.getSubjectAlternativeNames();
            if (entries != null) {
                entries.forEach(entry -> names.add(name(entry)));
            }
        } catch (CertificateParsingException e) {
            throw new IllegalArgumentException("cannot parse the alternative names of a certificate", e);
        }
        return names;
    }

    /** The JDK writes all eight groups of an IPv6 address. */
    private static String name(List<?> entry) {
        String name = String.valueOf(entry.get(1));
        return entry.get(0).equals(IP_ADDRESS) ? Authority.canonical(name) : name;
    }

    /** Returns whether a certificate names a control node. This does not verify it. */
    public static boolean isOfControlNode(X509Certificate certificate) {
        return SubjectName.of(X500Name.getInstance(
                        certificate.getSubjectX500Principal().getEncoded()))
                .groups()
                .contains(CONTROL_NODES);
    }
}
