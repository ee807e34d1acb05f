package dev.troupe.pki;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** The CAs that are trusted now: one, or more during a {@link CaRotation}. The first one signs new certificates. */
@FunctionalInterface
public interface Authorities {
    /** Returns the certificates of the authorities, of which there is at least one. */
    List<X509Certificate> certificates();

    /** Always the same ones. */
    static Authorities of(List<X509Certificate> certificates) {
        return () -> certificates;
    }

    static Authorities of(X509Certificate certificate) {
        return of(List.of(certificate));
    }

    /** The one that has signed a certificate. Does not check whether that is still valid. */
    default Optional<X509Certificate> issuerOf(X509Certificate certificate) {
        return certificates().stream()
                .filter(authority -> hasSigned(authority, certificate))
                .findFirst();
    }

    /** Whether the first one has signed a certificate. */
    default boolean isCurrent(X509Certificate certificate) {
        return hasSigned(certificates().getFirst(), certificate);
    }

    default String pem() {
        return Pem.certificates(certificates());
    }

    /** Whether the key of this CA has signed a certificate. */
    static boolean hasSigned(X509Certificate authority, X509Certificate certificate) {
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }
}
