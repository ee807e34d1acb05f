package dev.troupe.persistence.encryption;

import dev.troupe.api.Resources;
import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.database.Sql;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the rows of Secrets on their way into the database, and decrypts them on their way out. The first line of a
 * row stays readable: it contains the type of the change and the object's name. The manifest of an encrypted row is
 * {@code 2 KEY}.
 */
public final class RowCipher {
    /** Encrypts nothing. */
    public static final RowCipher NONE = new RowCipher(null);

    /** The prefix of the persistence ids of Secrets. */
    public static final String SECRETS = Resources.SECRETS + '/';

    private static final String ENCRYPTED = "2 ";

    private final @Nullable KeyRing keys;

    private RowCipher(@Nullable KeyRing keys) {
        this.keys = keys;
    }

    /**
     * Reads the cluster's keys.
     *
     * @param mayCreate whether to create a key if none is usable; other members of a replicated journal would not have it
     */
    public static RowCipher open(Database database, KeyEncryptionKey master, boolean mayCreate) throws SQLException {
        KeyRing keys = new KeyRing(database, master);
        if (mayCreate) {
            keys.loadOrCreate();
        } else {
            keys.load();
        }
        if (keys.newest().isEmpty()) {
            throw new SQLException(
                    "cannot read the cluster's keys for Secrets: troupe.persistence.secrets-key-file must"
                            + " contain the same key on all control nodes");
        }
        return new RowCipher(keys);
    }

    /** Returns a cipher for reading, with the keys that a transaction sees. */
    public static RowCipher within(Connection transaction, Database database, KeyEncryptionKey master)
            throws SQLException {
        KeyRing keys = new KeyRing(database, master);
        keys.load(transaction);
        return new RowCipher(keys);
    }

    /** The stored form of a row. */
    public record Stored(String manifest, byte[] payload) {}

    /** Returns the form in which a new row is stored. */
    public Stored encrypt(String persistenceId, long sequenceNumber, String manifest, byte[] payload) {
        KeyRing ring = keys;
        SecretKey key = ring == null ? null : ring.all().get(ring.newest());
        if (ring == null || key == null || !persistenceId.startsWith(SECRETS)) {
            return new Stored(manifest, payload);
        }
        return encrypt(ring.newest(), key, persistenceId, sequenceNumber, new Stored(manifest, payload));
    }

    static Stored encrypt(String keyId, SecretKey key, String persistenceId, long sequenceNumber, Stored original) {
        byte[] payload = original.payload();
        int head = firstLine(payload);
        byte[] encrypted = Aes.encrypt(
                key, context(persistenceId, sequenceNumber), Arrays.copyOfRange(payload, head, payload.length));
        byte[] stored = Arrays.copyOf(payload, head + encrypted.length);
        System.arraycopy(encrypted, 0, stored, head, encrypted.length);
        return new Stored(ENCRYPTED + keyId + ' ' + original.manifest(), stored);
    }

    /** Whether a row with this manifest is encrypted. */
    public static boolean isEncrypted(String manifest) {
        return manifest.startsWith(ENCRYPTED);
    }

    /** Whether a row with this manifest needs no key, or one that is loaded. */
    public boolean hasKeyFor(String manifest) {
        return !isEncrypted(manifest) || (keys != null && keys.all().containsKey(manifest.split(" ", 3)[1]));
    }

    /** Returns the original form of a row. A damaged row is returned as it is, and so cannot be decoded. */
    public Stored decrypt(String persistenceId, long sequenceNumber, Stored row) throws SQLException {
        if (!isEncrypted(row.manifest()) || !persistenceId.startsWith(SECRETS)) {
            return row;
        }
        String keyId = manifestParts(row)[1];
        SecretKey key = keys == null ? null : keys.find(keyId);
        if (key == null) {
            throw new SQLException("cannot decrypt " + persistenceId + ": the cluster does not have the key " + keyId
                    + ". See \"Encryption of Secrets\" in docs/operations/security.md");
        }
        try {
            return decrypt(key, persistenceId, sequenceNumber, row);
        } catch (GeneralSecurityException damaged) {
            return row;
        }
    }

    static Stored decrypt(SecretKey key, String persistenceId, long sequenceNumber, Stored row)
            throws GeneralSecurityException {
        byte[] payload = row.payload();
        int head = firstLine(payload);
        byte[] plain = Aes.decrypt(
                key, context(persistenceId, sequenceNumber), Arrays.copyOfRange(payload, head, payload.length));
        byte[] original = Arrays.copyOf(payload, head + plain.length);
        System.arraycopy(plain, 0, original, head, plain.length);
        return new Stored(manifestParts(row)[2], original);
    }

    /** The version, the key's id and the original manifest. */
    private static String[] manifestParts(Stored row) {
        return row.manifest().split(" ", 3);
    }

    /** Whether a row is stored as {@link #encrypt} would store it now. */
    public boolean isCurrent(String manifest) {
        KeyRing ring = keys;
        return ring == null || manifest.startsWith(ENCRYPTED + ring.newest() + ' ');
    }

    /** Reads the keys again, after another node has added one. */
    public void reload() throws SQLException {
        if (keys != null) {
            keys.load();
        }
    }

    /** Whether the key of a replaced CA would decrypt new rows. */
    public boolean needsNewKey() throws SQLException {
        return keys != null && keys.isNewestOfReplacedCa();
    }

    /** Encrypts new rows with a new key. */
    public void rotate() throws SQLException {
        ring().rotate();
    }

    /** A key, encrypted as in the database. */
    public record NewKey(String id, byte[] wrapped) {}

    /** Makes a key for {@link #addNewest}. */
    public NewKey newKey() throws SQLException {
        return ring().newKey();
    }

    /** Stores a key as the newest one, even if its maker's clock is behind. */
    public static void addNewest(Connection connection, String id, byte[] wrapped, Instant created)
            throws SQLException {
        Sql.run(
                connection,
                "INSERT INTO troupe_secret_key (id, wrapped, created)"
                        + " SELECT ?, ?, greatest(?, max(created) + interval '1 millisecond') FROM troupe_secret_key"
                        + " ON CONFLICT DO NOTHING",
                id,
                wrapped,
                created.atOffset(ZoneOffset.UTC));
    }

    private KeyRing ring() throws SQLException {
        if (keys == null) {
            throw new SQLException("Secrets are not encrypted: troupe.persistence.secrets-key-file is not set");
        }
        return keys;
    }

    /** All keys by their ids, in clear text. */
    public Map<String, byte[]> export() {
        Map<String, byte[]> exported = new TreeMap<>();
        if (keys != null) {
            keys.all().forEach((id, key) -> exported.put(id, key.getEncoded()));
        }
        return exported;
    }

    /** Prevents that a row is replaced by one of another Secret, or by an older one. */
    private static byte[] context(String persistenceId, long sequenceNumber) {
        return (persistenceId + ' ' + sequenceNumber).getBytes(StandardCharsets.UTF_8);
    }

    private static int firstLine(byte[] payload) {
        int end = 0;
        while (end < payload.length && payload[end] != '\n') {
            end++;
        }
        return Math.min(end + 1, payload.length);
    }
}
