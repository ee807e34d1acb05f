package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** Defaults of PodCertificateRequests. */
final class CertificateDefaults {
    private static final int ONE_DAY_SECONDS = 86_400;

    private CertificateDefaults() {}

    static void podRequest(ObjectNode request) {
        TreeDefaults.number(TreeDefaults.child(request, "spec"), "maxExpirationSeconds", ONE_DAY_SECONDS);
    }
}
