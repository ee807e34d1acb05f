package dev.troupe.benchmarks.client;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads private keys in the formats of the usual distributions. Java itself only reads PKCS#8; the older formats lack
 * its header.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc5208#section-5">RFC 5208, 5</a>
 */
final class PrivateKeyPem {
    private static final Pattern KEY =
            Pattern.compile("-----BEGIN (|RSA |EC )PRIVATE KEY-----([^-]+)-----END", Pattern.DOTALL);

    /** Version 0, and the algorithm: RSA; an elliptic curve, here P-256. */
    private static final byte[] RSA = HexFormat.of().parseHex("020100300d06092a864886f70d0101010500");

    private static final byte[] P256 = HexFormat.of().parseHex("020100301306072a8648ce3d020106082a8648ce3d030107");

    private static final byte SEQUENCE = 0x30;
    private static final byte OCTETS = 0x04;
    private static final int SHORT_LENGTH = 0x7f;
    private static final int LONG_LENGTH = 0x80;

    private PrivateKeyPem() {}

    /** @throws GeneralSecurityException if the text contains no such key */
    static PrivateKey parse(String pem) throws GeneralSecurityException {
        Matcher key = KEY.matcher(pem);
        if (!key.find()) {
            throw new GeneralSecurityException("not a private key in PEM");
        }
        byte[] der = Base64.getMimeDecoder().decode(key.group(2));
        return switch (key.group(1)) {
            case "RSA " -> of("RSA", wrapped(RSA, der));
            case "EC " -> of("EC", wrapped(P256, der));
            default -> ofEither(der);
        };
    }

    private static PrivateKey ofEither(byte[] der) throws GeneralSecurityException {
        try {
            return of("RSA", der);
        } catch (GeneralSecurityException other) {
            return of("EC", der);
        }
    }

    private static PrivateKey of(String algorithm, byte[] der) throws GeneralSecurityException {
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(der));
    }

    private static byte[] wrapped(byte[] algorithm, byte[] key) {
        byte[] octets = element(OCTETS, key);
        return element(
                SEQUENCE,
                ByteBuffer.allocate(algorithm.length + octets.length)
                        .put(algorithm)
                        .put(octets)
                        .array());
    }

    /** An element in DER, which demands the shortest form of the length. */
    private static byte[] element(byte tag, byte[] content) {
        byte[] length = BigInteger.valueOf(content.length).toByteArray();
        int leading = length.length > 1 && length[0] == 0 ? 1 : 0;
        ByteBuffer element =
                ByteBuffer.allocate(2 + length.length + content.length).put(tag);
        if (content.length > SHORT_LENGTH) {
            element.put((byte) (LONG_LENGTH | (length.length - leading)));
        }
        element.put(length, leading, length.length - leading).put(content);
        return Arrays.copyOf(element.array(), element.position());
    }
}
