package dev.troupe.backup.store;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A place for backups, as users name it.
 *
 * @param text a folder, or {@code s3://BUCKET/PREFIX?region=REGION&endpoint=URL}
 * @param credentials a file with the keys for a bucket
 */
public record BackupPlace(String text, Optional<Path> credentials) {
    private static final String S3 = "s3://";

    /** @throws IllegalArgumentException if the text names no place */
    public BackupPlace {
        if (text.startsWith(S3)) {
            S3Address.parse(text);
        } else if (text.isEmpty() || text.contains("://")) {
            throw new IllegalArgumentException("a place for backups must be a folder, or s3://BUCKET/PREFIX");
        }
    }

    public static BackupPlace of(Path folder) {
        return new BackupPlace(folder.toString(), Optional.empty());
    }

    /** Whether an argument names a place, and not a single file. */
    public static boolean isNamedBy(String argument) {
        return argument.contains("://") || Files.isDirectory(Path.of(argument));
    }

    /** Sends no request yet. */
    public Store open() {
        return text.startsWith(S3) ? new S3Store(S3Address.parse(text), credentials) : new FolderStore(Path.of(text));
    }

    @Override
    public String toString() {
        return text.startsWith(S3) ? S3Address.parse(text).toString() : text;
    }
}
