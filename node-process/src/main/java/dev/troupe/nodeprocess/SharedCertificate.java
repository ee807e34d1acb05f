package dev.troupe.nodeprocess;

import dev.troupe.pki.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;

/** A certificate that control nodes renew beside their own: that of the database of a local cluster. */
@FunctionalInterface
public interface SharedCertificate {
    /** For a node without one. */
    SharedCertificate NONE = (_, _, _) -> {};

    /**
     * Renews it if it exists, and expires soon or is of an earlier CA.
     *
     * @param directory contains the directory of the cluster's CA
     */
    void renew(Path directory, CertificateAuthority authority, Instant now) throws IOException;
}
