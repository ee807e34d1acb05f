package dev.troupe.node.plan.image;

import dev.troupe.node.port.RegistryAuth;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/**
 * Credentials for a registry, and the Secret that they come from.
 *
 * @param secret {@code namespace/name/uid}
 */
public record PullCredential(RegistryAuth auth, String secret) {

    /** Identifies the credentials without revealing them. */
    public String hash() {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (String part : List.of(
                    auth.username(), auth.password(), auth.auth(), auth.identityToken(), auth.registryToken())) {
                digest.update(part.getBytes(StandardCharsets.UTF_8));
                digest.update((byte) 0);
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // Every JVM has it.
        }
    }
}
