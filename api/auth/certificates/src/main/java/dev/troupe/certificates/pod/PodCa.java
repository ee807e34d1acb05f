package dev.troupe.certificates.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Timestamps;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.Identity;
import dev.troupe.pki.Pem;
import dev.troupe.protocol.object.ControlNodeCipher;
import dev.troupe.protocol.object.StoredObject;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The CAs of the signer for pods, as {@link TroupeState#POD_CA} stores them. All of them are in the signer's bundle.
 *
 * @param current signs
 * @param next will sign, when pods have had time to trust it
 * @param former have signed certificates that may be valid until {@code formerUntil}
 */
record PodCa(Identity current, @Nullable Identity next, List<X509Certificate> former, Instant formerUntil) {
    /** The longest life of a pod's certificate. */
    static final Duration MAX_LEAF_LIFETIME = Duration.ofHours(24);

    /** The hour is for clocks that differ, and for signers whose view is late. */
    private static final Duration FORMER_STAYS = MAX_LEAF_LIFETIME.plusHours(1);

    /** A next CA is made this long before the current one expires. */
    private static final Duration RENEW_BEFORE = Duration.ofDays(365);

    /** A next CA is in the bundle this long before it signs, because many programs read their CAs only when they start. */
    private static final Duration NEXT_WAITS = Duration.ofDays(180);

    private static final String KEY_PURPOSE = "pod-ca";

    /** Creates a new CA, which signs at once. */
    static PodCa create(List<X509Certificate> former, Instant now) {
        return new PodCa(newCa(now), null, former, now.plus(FORMER_STAYS));
    }

    /** CAs in one bundle need different names. */
    private static Identity newCa(Instant now) {
        return CertificateAuthority.create("Troupe Pod CA " + now.getEpochSecond(), now)
                .self();
    }

    /** Returns the CAs after the step of their renewal that is due, or this if none is. */
    PodCa advance(Instant now) {
        if (!former.isEmpty() && now.isAfter(formerUntil)) {
            return new PodCa(current, next, List.of(), formerUntil);
        }
        if (next == null) {
            return expiresWithin(RENEW_BEFORE, now) ? new PodCa(current, newCa(now), former, formerUntil) : this;
        }
        boolean hasWaited =
                now.isAfter(CertificateAuthority.issued(next.certificate()).plus(NEXT_WAITS));
        if (hasWaited || expiresWithin(FORMER_STAYS, now)) {
            List<X509Certificate> retired = new ArrayList<>(former);
            retired.add(current.certificate());
            return new PodCa(next, null, retired, now.plus(FORMER_STAYS));
        }
        return this;
    }

    /** Returns whether the current CA is valid for the whole life of a new certificate. */
    boolean canSign(Instant now) {
        return now.isAfter(current.certificate().getNotBefore().toInstant()) && !expiresWithin(MAX_LEAF_LIFETIME, now);
    }

    private boolean expiresWithin(Duration time, Instant now) {
        return now.plus(time).isAfter(current.certificate().getNotAfter().toInstant());
    }

    /** Returns the certificates of all CAs in PEM. */
    String bundle() {
        return current.certificatePem() + (next == null ? "" : next.certificatePem()) + Pem.certificates(former);
    }

    /** @throws IllegalArgumentException if the Secret is damaged, or its keys are encrypted for another cluster */
    static PodCa read(StoredObject secret, ControlNodeCipher cipher) {
        JsonNode data = secret.view().path("data");
        Instant until = Timestamps.parse(text(data, "former.until"));
        return new PodCa(
                readCa(data, "ca", cipher),
                data.has("next.crt") ? readCa(data, "next", cipher) : null,
                data.has("former.crt") ? Pem.parseCertificates(text(data, "former.crt")) : List.of(),
                until == null ? Instant.EPOCH : until);
    }

    private static Identity readCa(JsonNode data, String name, ControlNodeCipher cipher) {
        byte[] key = cipher.decrypt(KEY_PURPOSE, Base64.getDecoder().decode(Json.text(data, name + ".key")))
                .orElseThrow(() -> new IllegalArgumentException("its key is damaged or encrypted for another cluster"));
        return Identity.parse(text(data, name + ".crt"), new String(key, StandardCharsets.US_ASCII));
    }

    private static String text(JsonNode data, String field) {
        return new String(Base64.getDecoder().decode(Json.text(data, field)), StandardCharsets.US_ASCII);
    }

    /** Returns the Secret's {@code data}. Others can read the Secret, so the keys are encrypted. */
    ObjectNode data(ControlNodeCipher cipher) {
        ObjectNode data = Json.object();
        putCa(data, "ca", current, cipher);
        if (next != null) {
            putCa(data, "next", next, cipher);
        }
        if (!former.isEmpty()) {
            put(data, "former.crt", Pem.certificates(former));
            put(data, "former.until", Timestamps.format(formerUntil));
        }
        return data;
    }

    private static void putCa(ObjectNode data, String name, Identity ca, ControlNodeCipher cipher) {
        put(data, name + ".crt", ca.certificatePem());
        byte[] key = cipher.encrypt(KEY_PURPOSE, ca.keyPem().getBytes(StandardCharsets.US_ASCII));
        data.put(name + ".key", Base64.getEncoder().encodeToString(key));
    }

    private static void put(ObjectNode data, String field, String text) {
        data.put(field, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII)));
    }
}
