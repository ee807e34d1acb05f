package dev.troupe.ingresscertificates.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.pki.Pem;
import dev.troupe.protocol.network.IngressCertificates;
import dev.troupe.protocol.object.StoredObject;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The content of a Secret that Troupe has written.
 *
 * @param issuer {@link #CLUSTER_CA}, or the URL of an ACME server
 * @param hosts sorted
 * @param authority the CA's certificate in PEM; empty for an ACME server
 * @param renewal when to replace it
 */
public record Issued(
        String issuer, List<String> hosts, Instant notBefore, Instant notAfter, String authority, Instant renewal) {
    public static final String CLUSTER_CA = "cluster-ca";

    private static final String ISSUER = "troupe.dev/issued-by";
    private static final String HOSTS = "troupe.dev/issued-for";

    /** Annotations survive when somebody replaces the certificate or copies the Secret; this hash then does not fit. */
    private static final String HASH = "troupe.dev/issued-hash";

    /** One that is renewed when two thirds of its lifetime have passed. */
    public Issued(String issuer, List<String> hosts, Instant notBefore, Instant notAfter, String authority) {
        this(
                issuer,
                hosts,
                notBefore,
                notAfter,
                authority,
                notAfter.minus(Duration.between(notBefore, notAfter).dividedBy(3)));
    }

    /** Empty unless Troupe has written this certificate into this Secret. */
    public static Optional<Issued> in(StoredObject secret) {
        ObjectMetaView metadata = secret.metadata();
        String chain = field(secret, "tls.crt");
        if (!metadata.annotation(HASH).equals(hash(secret.key(), chain))) {
            return Optional.empty();
        }
        try {
            X509Certificate leaf = Pem.parseCertificate(chain);
            return Optional.of(new Issued(
                    metadata.annotation(ISSUER),
                    List.of(metadata.annotation(HOSTS).split(",", -1)),
                    leaf.getNotBefore().toInstant(),
                    leaf.getNotAfter().toInstant(),
                    field(secret, IngressCertificates.CA_FIELD)));
        } catch (IllegalArgumentException noCertificate) {
            return Optional.empty();
        }
    }

    /** A field of a Secret as text; empty if it is missing. */
    public static String field(StoredObject secret, String name) {
        byte[] bytes = Base64.getMimeDecoder().decode(Json.text(secret.view().path("data"), name));
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** A new Secret without data. */
    public static ObjectNode emptySecret(ResourceKey key, String type) {
        ObjectNode secret = Json.object().put("apiVersion", "v1").put("kind", "Secret");
        secret.putObject("metadata").put("namespace", key.namespace()).put("name", key.name());
        return secret.put("type", type);
    }

    /** Sets a field of a Secret; empty text removes it. */
    public static void put(ObjectNode secret, String name, String text) {
        ObjectNode data = Json.child(secret, "data");
        if (text.isEmpty()) {
            data.remove(name);
        } else {
            data.put(name, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
        }
    }

    /** A new certificate with those of its issuers, its key, and {@link Issued#authority}, in PEM. */
    public record Material(String chain, String key, String authority) {
        /** The Secret to write. It keeps the revision of the present one, so that no newer content is overwritten. */
        public ObjectNode secret(Wanted wanted, String issuer, @Nullable StoredObject present) {
            ObjectNode secret = present == null ? emptySecret(wanted.secret(), "kubernetes.io/tls") : present.tree();
            Json.child(Json.child(secret, "metadata"), "annotations")
                    .put(ISSUER, issuer)
                    .put(HOSTS, String.join(",", wanted.hosts()))
                    .put(HASH, hash(wanted.secret(), chain));
            put(secret, "tls.crt", chain);
            put(secret, "tls.key", key);
            put(secret, IngressCertificates.CA_FIELD, authority);
            return secret;
        }

        @Override
        public String toString() {
            return chain;
        }
    }

    private static String hash(ResourceKey key, String chain) {
        return Hashes.of(key.namespace() + '/' + key.name() + '\n' + chain);
    }

    /** Whether the ACME server of these settings has issued it. */
    public boolean isFrom(CertificateSettings settings) {
        return settings.hasServer() && issuer.equals(settings.server());
    }

    /** With another time of renewal. The last tenth of its lifetime always remains for orders that fail. */
    public Issued renewedAt(Instant time) {
        Instant latest = notAfter.minus(Duration.between(notBefore, notAfter).dividedBy(10));
        return new Issued(issuer, hosts, notBefore, notAfter, authority, time.isBefore(latest) ? time : latest);
    }
}
