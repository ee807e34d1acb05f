package dev.troupe.imagesharing;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.regex.Pattern;

/**
 * A part of an image, as OCI describes it. Other nodes send these, and the digest becomes the name of a file.
 *
 * @param size in bytes
 */
record OfferedBlob(String mediaType, String digest, long size) {
    static final String SHA256 = "sha256:";

    private static final Pattern DIGEST = Pattern.compile(SHA256 + "[0-9a-f]{64}");

    /** Keeps the sum of all sizes in a manifest from overflowing. */
    private static final long MAX_BYTES = 1L << 40;

    OfferedBlob {
        if (!DIGEST.matcher(digest).matches() || size < 0 || size > MAX_BYTES) {
            throw new IllegalArgumentException("not a blob with a SHA-256 digest: " + digest + ", " + size + " bytes");
        }
    }

    static OfferedBlob of(JsonNode descriptor) {
        return new OfferedBlob(
                Json.text(descriptor, "mediaType"),
                Json.text(descriptor, "digest"),
                descriptor.path("size").asLong(-1));
    }

    String hex() {
        return digest.substring(SHA256.length());
    }

    static MessageDigest hasher() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
