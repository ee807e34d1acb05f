package dev.troupe.pki;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;

/** Writes keys and certificates in the steps of {@code DurableFiles}, which this module may not use. */
final class PemFiles {
    static final String PRIVATE = "rw-------";
    static final String READABLE = "rw-r--r--";

    private PemFiles() {}

    static void write(Path file, String permissions, String text) throws IOException {
        Path draft = file.resolveSibling(file.getFileName() + ".partial");
        Files.deleteIfExists(draft);
        Files.createFile(draft, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions)));
        Files.writeString(draft, text);
        force(draft);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        force(file.toAbsolutePath().resolveSibling("."));
    }

    static void createDirectories(Path folder) throws IOException {
        Path parent = folder.toAbsolutePath().getParent();
        if (parent != null && !Files.isDirectory(folder)) {
            createDirectories(parent);
            Files.createDirectories(folder);
            force(parent);
        }
    }

    private static void force(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
