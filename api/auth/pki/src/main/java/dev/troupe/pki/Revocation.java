package dev.troupe.pki;

import dev.troupe.api.Timestamps;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.X509Certificate;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Makes certificates invalid before they expire: one certificate, or all that a user got before a time.
 *
 * <p>A certificate is identified by its serial number and not by a hash of the file: whoever has a certificate can
 * encode its signature in another way, which changes the hash.
 *
 * @param serial the serial number; null for all certificates of the user
 * @param user the name in the certificate
 * @param time the whole second before which the user's certificates must have been issued to be invalid. With a serial
 *     number, it is the time of the revocation, and serves only as information
 */
public record Revocation(@Nullable BigInteger serial, String user, Instant time) {
    private static final String ONE = "certificate.";
    private static final String ALL = "user.";
    private static final int HEX = 16;

    /** Revokes one certificate. */
    public static Revocation of(X509Certificate certificate, Instant now) {
        return new Revocation(
                certificate.getSerialNumber(),
                ClientCertificates.subject(certificate).user(),
                now);
    }

    /** Describes the certificates to which it applies. */
    public String certificates() {
        return serial == null
                ? "issued before " + Timestamps.format(time)
                : "with the serial number " + serial.toString(HEX);
    }

    /** The name of its field in the ConfigMap. */
    public String field() {
        return serial == null ? ALL + hash(user) : ONE + serial.toString(HEX);
    }

    /** The content of its field. */
    public String text() {
        return Timestamps.format(time) + ' ' + user;
    }

    /** @throws IllegalArgumentException if the field has another format */
    static Revocation parse(String field, String text) {
        int space = text.indexOf(' ');
        if (space < 0) {
            throw new IllegalArgumentException("its value is not a time and a user: " + text);
        }
        try {
            Instant time = OffsetDateTime.parse(text.substring(0, space)).toInstant();
            String user = text.substring(space + 1).strip();
            if (field.startsWith(ONE)) {
                return new Revocation(new BigInteger(field.substring(ONE.length()), HEX), user, time);
            }
            if (field.startsWith(ALL)) {
                return new Revocation(null, user, time);
            }
            throw new IllegalArgumentException("its name does not start with \"" + ONE + "\" or \"" + ALL + '"');
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("its value does not start with a time: " + text, e);
        }
    }

    /** User names may contain characters that names of fields may not. */
    private static String hash(String user) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            return HexFormat.of().formatHex(digest.digest(user.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
