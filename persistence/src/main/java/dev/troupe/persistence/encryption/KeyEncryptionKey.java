package dev.troupe.persistence.encryption;

import dev.troupe.api.codec.TextFile;
import dev.troupe.pki.CaFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.HKDFParameterSpec;

/**
 * The key that encrypts the keys in the database. It is derived from a private key that every control node has, so it
 * needs no distribution of its own.
 */
public final class KeyEncryptionKey {
    private static final String PURPOSE = "troupe secrets";

    private final SecretKey key;

    private KeyEncryptionKey(SecretKey key) {
        this.key = key;
    }

    /**
     * @param file a private key in PEM
     * @throws IOException if the file cannot be read or is no PEM
     */
    public static KeyEncryptionKey read(Path file) throws IOException {
        return new KeyEncryptionKey(derive(file, PURPOSE));
    }

    /** As {@link #read}, for the content of a file with this name. */
    public static KeyEncryptionKey of(String name, byte[] content) throws IOException {
        return new KeyEncryptionKey(derive(name, TextFile.decode(content), PURPOSE));
    }

    /** Derives a key from the private key in a file; each purpose has its own. A rotation of the CA changes none. */
    public static SecretKey derive(Path file, String purpose) throws IOException {
        return derive(file.toString(), CaFiles.lastingKey(file), purpose);
    }

    private static SecretKey derive(String file, String pem, String purpose) throws IOException {
        String base64 = pem.lines()
                .map(String::strip)
                .filter(line -> !line.startsWith("-----"))
                .collect(Collectors.joining());
        try {
            byte[] secret = Base64.getDecoder().decode(base64);
            if (secret.length < Aes.KEY_BYTES) {
                throw new IOException(file + " contains no private key in PEM");
            }
            return KDF.getInstance("HKDF-SHA256")
                    .deriveKey(
                            "AES",
                            HKDFParameterSpec.ofExtract()
                                    .addIKM(secret)
                                    .thenExpand(purpose.getBytes(StandardCharsets.US_ASCII), Aes.KEY_BYTES));
        } catch (IllegalArgumentException | GeneralSecurityException e) {
            throw new IOException(file + " contains no private key in PEM", e);
        }
    }

    /**
     * Adds the keys of a backup to the database.
     *
     * @param wrapped the keys as in the database of the backup
     * @param exported the same keys in clear text, needed if the backup's cluster had another private key
     * @throws IOException if a key cannot be read
     */
    public void restore(Connection connection, Map<String, byte[]> wrapped, Map<String, byte[]> exported)
            throws IOException, SQLException {
        for (Map.Entry<String, byte[]> entry : wrapped.entrySet()) {
            String id = entry.getKey();
            byte[] plain = exported.get(id);
            if (plain != null && plain.length == Aes.KEY_BYTES) {
                KeyRing.add(connection, id, wrap(id, Aes.key(plain)));
                continue;
            }
            try {
                KeyRing.add(connection, id, wrap(id, unwrap(id, entry.getValue())));
            } catch (GeneralSecurityException e) {
                throw new IOException(
                        "the backup is of a cluster with another CA, so its Secrets need the file that troupe backup"
                                + " wrote beside it, FILE.keys: give it with --keys",
                        e);
            }
        }
    }

    /**
     * Decrypts the keys of a backup, as {@link #restore} takes them in another cluster.
     *
     * @throws IOException if one is encrypted with another key than this
     */
    public Map<String, byte[]> export(Map<String, byte[]> wrapped) throws IOException {
        Map<String, byte[]> exported = new LinkedHashMap<>();
        for (Map.Entry<String, byte[]> entry : wrapped.entrySet()) {
            try {
                exported.put(
                        entry.getKey(), unwrap(entry.getKey(), entry.getValue()).getEncoded());
            } catch (GeneralSecurityException e) {
                throw new IOException("cannot decrypt the key " + entry.getKey() + " of the backup's Secrets", e);
            }
        }
        return exported;
    }

    byte[] wrap(String id, SecretKey dataKey) {
        return Aes.encrypt(key, id.getBytes(StandardCharsets.US_ASCII), dataKey.getEncoded());
    }

    SecretKey unwrap(String id, byte[] wrapped) throws GeneralSecurityException {
        return Aes.key(Aes.decrypt(key, id.getBytes(StandardCharsets.US_ASCII), wrapped));
    }
}
