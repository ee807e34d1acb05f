package dev.troupe.pki;

import dev.troupe.protocol.object.UserInfo;
import java.net.Socket;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.bouncycastle.asn1.x500.X500Name;
import org.jspecify.annotations.Nullable;

/**
 * Verifies client certificates. The TLS handshake accepts any certificate and proves that the client has its key.
 * Whether the cluster's CA has signed it is checked here, so that an invalid one receives a 401 response and not a
 * failed handshake.
 */
public final class ClientCertificates {
    private static final String CLIENT_AUTH_TYPE = "UNKNOWN";

    private final Authorities authorities;
    private final AuthorityTrust verifier;

    public ClientCertificates(X509Certificate authority, InstantSource clock) {
        this(Authorities.of(authority), clock);
    }

    public ClientCertificates(Authorities authorities, InstantSource clock) {
        this.authorities = authorities;
        this.verifier = new AuthorityTrust(authorities, clock);
    }

    public Authorities authorities() {
        return authorities;
    }

    /**
     * The verified content of a certificate chain.
     *
     * @param certificate the client's own
     * @param end when the first certificate of the chain expires
     */
    public record Certified(UserInfo caller, X509Certificate certificate, Instant end) {}

    /** The trust manager for the handshake. */
    public TrustManager handshake() {
        return new AnyCertificate(verifier);
    }

    /** The user of a certificate chain; empty if the chain is not valid at this time. */
    public Optional<UserInfo> caller(Certificate[] chain) {
        return certified(chain).map(Certified::caller);
    }

    /** Returns the {@link #caller} together with the earliest expiration in the chain. */
    public Optional<Certified> certified(Certificate[] chain) {
        Instant end = authorities.certificates().stream()
                .map(authority -> authority.getNotAfter().toInstant())
                .max(Comparator.naturalOrder())
                .orElseThrow();
        X509Certificate[] certificates = new X509Certificate[chain.length];
        for (int i = 0; i < chain.length; i++) {
            if (!(chain[i] instanceof X509Certificate certificate)) {
                return Optional.empty();
            }
            certificates[i] = certificate;
            Instant own = certificate.getNotAfter().toInstant();
            end = own.isBefore(end) ? own : end;
        }
        try {
            verifier.checkClientTrusted(certificates, CLIENT_AUTH_TYPE);
        } catch (CertificateException e) {
            return Optional.empty();
        }
        UserInfo named = subject(certificates[0]);
        return named.user().isEmpty() ? Optional.empty() : Optional.of(new Certified(named, certificates[0], end));
    }

    /** The user in a certificate, without verification; the name is empty if there is none. */
    public static UserInfo subject(X509Certificate certificate) {
        SubjectName subject = SubjectName.of(
                X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded()));
        List<String> groups = new ArrayList<>(subject.groups());
        groups.add("system:authenticated");
        return new UserInfo(subject.user(), List.copyOf(groups));
    }

    /** Accepts every client certificate in the handshake; see the class comment for the verification. */
    private static final class AnyCertificate extends X509ExtendedTrustManager {
        private final AuthorityTrust verifier;

        AnyCertificate(AuthorityTrust verifier) {
            this.verifier = verifier;
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            throw new CertificateException("not for server certificates");
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            checkServerTrusted(chain, type);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            checkServerTrusted(chain, type);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return verifier.getAcceptedIssuers();
        }
    }

    /**
     * Whether a server is the expected node: other nodes of the cluster have certificates of the same CA.
     *
     * @param session a connection whose certificate has been verified with the CA
     */
    public static boolean isOfNode(@Nullable SSLSession session, String node) {
        try {
            if (session == null || !(session.getPeerCertificates()[0] instanceof X509Certificate certificate)) {
                return false;
            }
            UserInfo peer = subject(certificate);
            return peer.user().equals(NodeIdentity.USER_PREFIX + node)
                    && peer.groups().contains(NodeIdentity.NODES);
        } catch (SSLPeerUnverifiedException e) {
            return false;
        }
    }
}
