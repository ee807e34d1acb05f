package dev.troupe.certificates.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.Timestamps;
import dev.troupe.api.view.PodSpecView;
import dev.troupe.api.view.PodView;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.Pem;
import dev.troupe.pki.StubRequest;
import dev.troupe.protocol.object.ControlNodeCipher;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The rules of the signer {@code troupe.dev/pod}: who gets a certificate, and what it says.
 *
 * @param clusterDomain the domain of the cluster's DNS names, which is also the trust domain in SPIFFE
 * @param cipher decrypts the key of the CA
 */
public record PodSigner(String clusterDomain, ControlNodeCipher cipher) {
    /** For copies of a cluster, which sign nothing. */
    public static final PodSigner NONE = new PodSigner("", new ControlNodeCipher() {
        @Override
        public byte[] encrypt(String purpose, byte[] plain) {
            throw new IllegalStateException("a copy of the cluster has no keys");
        }

        @Override
        public Optional<byte[]> decrypt(String purpose, byte[] encrypted) {
            return Optional.empty();
        }
    });

    /** For clocks that differ. Validation accepts less than five minutes. */
    private static final Duration BACKDATING = Duration.ofMinutes(2);

    /** The earliest renewal that validation accepts. */
    private static final Duration EARLY_REFRESH = Duration.ofMinutes(10);

    private static final int MAX_COMMON_NAME_LENGTH = 64;

    /**
     * Returns the status that denies a request, or null if the pod may have a certificate.
     *
     * @param pod the pod with the name in the request, or null if there is none
     */
    static @Nullable ObjectNode denial(JsonNode spec, @Nullable PodView pod, Instant now) {
        if (!spec.path("unverifiedUserAnnotations").isEmpty()) {
            return answer("Denied", "InvalidUnverifiedUserAnnotations", "this signer accepts no userAnnotations", now);
        }
        if (pod == null || !pod.metadata().uid().equals(Json.text(spec, "podUID"))) {
            return answer("Denied", "PodNotFound", "no pod has this name and this uid", now);
        }
        if (!pod.spec().nodeName().equals(Json.text(spec, "nodeName"))) {
            return answer("Denied", "PodMismatch", "the pod is not on this node", now);
        }
        if (!pod.spec().serviceAccountName().equals(Json.text(spec, "serviceAccountName"))) {
            return answer("Denied", "PodMismatch", "the pod has another service account", now);
        }
        if (pod.status().isFinished()) {
            return answer("Denied", "PodFinished", "the pod has ended", now);
        }
        return null;
    }

    /** Returns the status with the certificate for a request that is not denied. */
    ObjectNode issue(PodCa ca, JsonNode request, PodView pod, PodAddresses addresses, Instant now) {
        String namespace = pod.metadata().namespace();
        PodSpecView spec = pod.spec();
        List<String> names = new ArrayList<>(addresses.verified());
        if (!spec.hostname().isEmpty() && !spec.subdomain().isEmpty()) {
            names.add(String.join(".", spec.hostname(), spec.subdomain(), namespace, "svc", clusterDomain));
        }
        long seconds = Math.min(
                request.path("spec").path("maxExpirationSeconds").asLong(), PodCa.MAX_LEAF_LIFETIME.toSeconds());
        Instant notBefore = now.minus(BACKDATING).truncatedTo(ChronoUnit.SECONDS);
        Instant notAfter = notBefore.plusSeconds(seconds);
        X509Certificate certificate = new CertificateAuthority(ca.current())
                .pod(
                        StubRequest.of(request).key(),
                        commonName(namespace, spec.serviceAccountName()),
                        "spiffe://" + clusterDomain + "/ns/" + namespace + "/sa/" + spec.serviceAccountName(),
                        names,
                        notBefore,
                        notAfter);
        List<String> leftOut = new ArrayList<>(addresses.foreign());
        leftOut.addAll(addresses.shared());
        String message =
                leftOut.isEmpty() ? "" : "left out what may not be the pod's own: " + String.join(", ", leftOut);
        // The other pod may give up a shared address soon.
        Duration untilRefresh = addresses.shared().isEmpty() ? Duration.ofSeconds(seconds / 2) : EARLY_REFRESH;
        return answer("Issued", "Issued", message, now)
                .put("certificateChain", Pem.certificate(certificate))
                .put("notBefore", Timestamps.format(notBefore))
                .put("beginRefreshAt", Timestamps.format(notBefore.plus(untilRefresh)))
                .put("notAfter", Timestamps.format(notAfter));
    }

    /**
     * Peers such as Pekko compare common names and DNS names with each other. An account with dots could spell the DNS name of a
     * pod in another namespace, so it gets a hash. A hash has no dot, a plain name has one, and a DNS name has more.
     */
    private static String commonName(String namespace, String account) {
        String plain = account + '.' + namespace;
        if (!account.contains(".") && plain.length() <= MAX_COMMON_NAME_LENGTH) {
            return plain;
        }
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(plain.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK does not support SHA-256", e);
        }
    }

    private static ObjectNode answer(String type, String reason, String message, Instant now) {
        ObjectNode status = Json.object();
        Conditions.set(status, type, true, now).put("reason", reason).put("message", message);
        return status;
    }
}
