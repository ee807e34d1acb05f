package dev.troupe.protocol.object;

import java.util.Optional;

/**
 * Encrypts the parts of objects that only control nodes may use, while the objects themselves can be read through the
 * API.
 */
public interface ControlNodeCipher {
    /** @param purpose must be the same for {@link #decrypt} */
    byte[] encrypt(String purpose, byte[] plain);

    /**
     * Returns the decrypted content, or empty if the content was changed, or encrypted for another purpose or in a
     * cluster with another CA, as that of a restored backup.
     */
    Optional<byte[]> decrypt(String purpose, byte[] encrypted);
}
