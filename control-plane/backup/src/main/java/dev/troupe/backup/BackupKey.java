package dev.troupe.backup;

import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.bech32.Bech32;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import dev.troupe.api.Failures;
import dev.troupe.api.codec.TextFile;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.persistence.encryption.KeyEncryptionKey;
import dev.troupe.pki.CaFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.crypto.spec.SecretKeySpec;

/** The key of a cluster's backups: an identity of the program age, which can decrypt them too. */
public final class BackupKey {
    private static final String PREFIX = "AGE-SECRET-KEY-";
    private static final String USED = "used-backup-keys";
    private static final int ID_BYTES = 8;
    private static final int SECRET_BYTES = 32;

    private final String identity;
    private final String recipient;
    private final RecipientStanzaReader reader;
    private final RecipientStanzaWriter writer;

    private BackupKey(String identity) throws GeneralSecurityException {
        this.identity = identity;
        this.reader = X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(identity);
        this.recipient = new X25519KeyFactory()
                .translateKey(new SecretKeySpec(identity.getBytes(StandardCharsets.US_ASCII), "X25519"))
                .toString();
        this.writer = X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(recipient);
    }

    /** The one that an administrator has put beside the CA, or else one derived from the first CA's key. */
    public static BackupKey ofCluster(Path pki) throws IOException {
        Path own = pki.resolve(CaFiles.BACKUP_KEY);
        return Files.exists(own, LinkOption.NOFOLLOW_LINKS) ? read(own) : derived(pki);
    }

    private static BackupKey derived(Path pki) throws IOException {
        return of(KeyEncryptionKey.derive(pki.resolve(CaFiles.KEY), "troupe backups")
                .getEncoded());
    }

    /** The derived key, and those that this node has been told to {@link #remember}. */
    static List<BackupKey> known(Path pki) throws IOException {
        List<BackupKey> keys = new ArrayList<>(List.of(derived(pki)));
        if (Files.isDirectory(pki.resolve(USED))) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(pki.resolve(USED), "*.key")) {
                for (Path file : files) {
                    keys.add(read(file));
                }
            }
        }
        return keys;
    }

    /** Keeps this key beside the CA, so that the node finds its backups when it has another one. */
    void remember(Path pki) throws IOException {
        if (known(pki).stream().map(BackupKey::cluster).noneMatch(cluster()::equals)) {
            DurableFiles.createDirectories(pki.resolve(USED));
            DurableFiles.write(pki.resolve(USED).resolve(cluster() + ".key"), DurableFiles.Access.PRIVATE, text());
        }
    }

    /** The {@link #cluster} of the key in use; empty if the first CA's key reveals that key. */
    public static Optional<String> independentId(Path pki) throws IOException {
        String id = ofCluster(pki).cluster();
        return id.equals(derived(pki).cluster()) ? Optional.empty() : Optional.of(id);
    }

    /** A key that owes nothing to the CA or the journal, both of which are in the backups of the key before it. */
    public static BackupKey random() throws IOException {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return of(secret);
    }

    private static BackupKey of(byte[] secret) throws IOException {
        try {
            return new BackupKey(Bech32.getEncoder().encode(PREFIX, secret).toString());
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot derive the key of backups: " + Failures.text(e), e);
        }
    }

    /** Reads what {@link #text} has given. */
    public static BackupKey read(Path file) throws IOException {
        return parse(TextFile.read(file), file.toString());
    }

    /** @param file names the text in errors */
    static BackupKey parse(String text, String file) throws IOException {
        String line = text.lines()
                .map(String::strip)
                .filter(each -> each.startsWith(PREFIX))
                .findFirst()
                .orElseThrow(() -> new IOException(
                        file + " has no line that begins with " + PREFIX + "; troupe backup key prints such a file"));
        try {
            return new BackupKey(line);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("the key in " + file + " is incomplete or has a typing error", e);
        }
    }

    /** The content of a key file. */
    public String text() {
        return "# The key of the backups of the Troupe cluster " + cluster() + '\n' + identity + '\n';
    }

    /** The line of a key file, which is also the password of the volumes' repository. */
    String identity() {
        return identity;
    }

    /** Names the cluster's directory in a place. It does not reveal the key. */
    public String cluster() {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(recipient.getBytes(StandardCharsets.US_ASCII));
            return HexFormat.of().formatHex(hash, 0, ID_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The result is complete when it is closed. */
    OutputStream encrypt(OutputStream target) throws IOException {
        try {
            return Channels.newOutputStream(new StandardEncryptingChannelFactory()
                    .newEncryptingChannel(Channels.newChannel(target), List.of(writer)));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot encrypt: " + Failures.text(e), e);
        }
    }

    /** Reading fails if the source is cut off or was changed. */
    InputStream decrypt(InputStream source) throws IOException {
        try {
            return Channels.newInputStream(new StandardDecryptingChannelFactory()
                    .newDecryptingChannel(Channels.newChannel(source), List.of(reader)));
        } catch (GeneralSecurityException e) {
            throw new IOException("it is damaged, or encrypted with another key: " + Failures.text(e), e);
        }
    }
}
