package dev.troupe.host.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Writes to the files through which the kernel takes settings and requests, as in /proc and /sys. */
public final class KernelFiles {
    private KernelFiles() {}

    /** Writes in place, since such a file cannot be replaced. Fails if it is missing or the kernel refuses the text. */
    public static void write(Path file, String text) throws IOException {
        Files.writeString(file, text, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);
    }
}
