package dev.troupe.testkit;

import dev.troupe.protocol.object.ControlNodeCipher;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * Makes content unreadable for tests.
 *
 * @param cluster another one cannot decrypt the content
 */
public record ReversingCipher(String cluster) implements ControlNodeCipher {
    public static final ReversingCipher INSTANCE = new ReversingCipher("test");

    private byte[] head(String purpose) {
        return (cluster + ' ' + purpose + '\n').getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public byte[] encrypt(String purpose, byte[] plain) {
        byte[] head = head(purpose);
        byte[] out = Arrays.copyOf(head, head.length + plain.length);
        for (int i = 0; i < plain.length; i++) {
            out[out.length - 1 - i] = plain[i];
        }
        return out;
    }

    @Override
    public Optional<byte[]> decrypt(String purpose, byte[] encrypted) {
        byte[] head = head(purpose);
        if (encrypted.length < head.length || !Arrays.equals(head, Arrays.copyOf(encrypted, head.length))) {
            return Optional.empty();
        }
        byte[] plain = new byte[encrypted.length - head.length];
        for (int i = 0; i < plain.length; i++) {
            plain[i] = encrypted[encrypted.length - 1 - i];
        }
        return Optional.of(plain);
    }
}
