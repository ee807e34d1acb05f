package dev.troupe.ingresscertificates.plan;

import dev.troupe.api.TroupeAnnotations;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.network.IngressCertificates;

/** What the annotations of an Ingress or Gateway say about its certificates. */
public enum IssuerChoice {
    NONE,
    /** It has none of the annotations, and cert-manager is installed: only what Troupe has issued before is renewed. */
    RENEW_ONLY,
    /** It has none of the annotations, and gets certificates only if the cluster has an ACME server. */
    UNASKED,
    /** It asks for certificates from whichever issuer fits. */
    AUTO,
    ACME,
    CLUSTER_CA,
    INVALID;

    static final String ANNOTATION = "troupe.dev/issuer";

    /** @param certManager whether that is installed */
    static IssuerChoice of(ObjectMetaView metadata, boolean certManager) {
        String text = metadata.annotation(ANNOTATION);
        return switch (TroupeAnnotations.parse(ANNOTATION, text).orElse(text)) {
            case "" -> ofCertManager(metadata, certManager);
            case "none" -> NONE;
            case "auto" -> AUTO;
            case "acme" -> ACME;
            case "cluster-ca" -> CLUSTER_CA;
            default -> INVALID;
        };
    }

    private static IssuerChoice ofCertManager(ObjectMetaView metadata, boolean installed) {
        if (IngressCertificates.asksCertManager(metadata)) {
            return installed ? NONE : AUTO;
        }
        if (metadata.annotation("kubernetes.io/tls-acme").equals("false")) {
            return NONE;
        }
        return installed ? RENEW_ONLY : UNASKED;
    }

    boolean asks() {
        return this != RENEW_ONLY && this != UNASKED && this != NONE;
    }

    /** Whether a missing Secret is created. */
    boolean creates(CertificateSettings settings) {
        return asks() || (this == UNASKED && settings.hasServer());
    }
}
