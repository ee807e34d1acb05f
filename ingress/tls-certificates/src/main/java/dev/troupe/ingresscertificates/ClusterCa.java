package dev.troupe.ingresscertificates;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.ingresscertificates.plan.Issued;
import dev.troupe.ingresscertificates.plan.State;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.Identity;
import dev.troupe.protocol.network.IngressCertificates;
import dev.troupe.protocol.object.StoredObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The CA for private names. It is not that of the API, so that trusting it grants nothing there.
 *
 * @param authority null while there is none that can be used
 * @param pem its certificate; empty while none can be read
 * @param without the state of certificates that wait for it
 */
record ClusterCa(@Nullable CertificateAuthority authority, String pem, State without) {
    static final ResourceKey SECRET = new ResourceKey(Resources.SECRETS, "kube-system", "troupe-ingress-ca");

    private static final String NAME = "the Secret kube-system/" + SECRET.name();
    private static final State COMING = State.pending("creating the cluster's CA");

    /** Reads it and publishes its certificate, or creates it. It is never replaced. */
    static ClusterCa of(CertificateRound round) {
        StoredObject secret = round.find(SECRET);
        if (secret == null) {
            // Two clusters' CAs in one trust store need different names.
            Identity created = CertificateAuthority.create(
                            "Troupe Ingress CA " + round.now().getEpochSecond(), round.now())
                    .self();
            ObjectNode object = Issued.emptySecret(SECRET, "kubernetes.io/tls");
            Issued.put(object, "tls.crt", created.certificatePem());
            Issued.put(object, "tls.key", created.keyPem());
            round.store(SECRET, object);
            return new ClusterCa(
                    null,
                    "",
                    round.refusal(SECRET)
                            .map(why -> failed("cannot create " + NAME + ": " + why))
                            .orElse(COMING));
        }
        Identity self;
        try {
            self = Identity.parse(Issued.field(secret, "tls.crt"), Issued.field(secret, "tls.key"));
        } catch (IllegalArgumentException e) {
            return new ClusterCa(null, "", failed("cannot read " + NAME + ": " + Failures.text(e)));
        }
        String pem = self.certificatePem();
        round.storeMap(IngressCertificates.CA, Map.of(), Map.of(IngressCertificates.CA_FIELD, pem));
        Instant end = self.certificate().getNotAfter().toInstant();
        return round.now().plus(CertificateAuthority.LEAF_LIFETIME).isAfter(end)
                ? new ClusterCa(
                        null, pem, failed("the CA expires at " + end + "; delete " + NAME + " to get a new one"))
                : new ClusterCa(new CertificateAuthority(self), pem, COMING);
    }

    private static State failed(String message) {
        return State.failed("CaUnusable", message);
    }

    /** A certificate with a new key; null without an {@link #authority}. */
    Issued.@Nullable Material sign(List<String> hosts, Instant now) {
        if (authority == null) {
            return null;
        }
        // Clients ignore the common name, and a host may be too long for it.
        Identity leaf = authority.server("troupe-ingress", hosts, now);
        return new Issued.Material(leaf.certificatePem(), leaf.keyPem(), pem);
    }
}
