package dev.troupe.storage.projection;

import dev.troupe.api.Json;
import java.time.Instant;
import java.util.List;

/**
 * What a node must know to renew a certificate. It lies beside the certificate's files and is replaced with them, so a node that
 * restarts continues with the certificate that the pod has. The times are seconds since 1970 by the node's clock.
 *
 * @param addresses those of the pod when the certificate was requested
 * @param renewalMark the pod's {@link PodCertificate#RENEW} at that time
 */
record CertificateTerms(
        List<String> addresses, String renewalMark, long receivedSecond, long refreshSecond, long expirySecond) {

    /** Returns the file for a source of a volume. No path of a user may begin with two dots. */
    static String path(int sourceIndex) {
        return "..certificate-" + sourceIndex;
    }

    static CertificateTerms parse(String text) {
        return Json.as(Json.read(text), CertificateTerms.class);
    }

    String text() {
        return Json.toTree(this).toString();
    }

    Instant receivedAt() {
        return Instant.ofEpochSecond(receivedSecond);
    }

    Instant refreshAt() {
        return Instant.ofEpochSecond(refreshSecond);
    }

    Instant expiresAt() {
        return Instant.ofEpochSecond(expirySecond);
    }

    CertificateTerms dueAt(Instant now) {
        long second = now.getEpochSecond();
        return new CertificateTerms(addresses, renewalMark, second, second, expirySecond);
    }
}
