package dev.troupe.consistency.fault;

import dev.troupe.host.process.Subprocess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/** A separate file system in memory for the database, which can be full. */
final class SmallDisk {
    private static final int TRIES = 20;
    private static final String ROOMY = "2g";
    private static final long PAGE_BYTES = 4096;
    private static final long MORE_BYTES = 256 * 1024;

    private final Path folder;

    /** @param folder where the database keeps its data */
    SmallDisk(Path folder) {
        this.folder = folder;
    }

    void mount() {
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        run("mount", "-t", "tmpfs", "-o", "mode=0755,size=" + ROOMY, "troupe-chaos", folder.toString());
    }

    /** Leaves so little space that the database fills it at once. */
    void fill() {
        for (int tries = 0; ; tries++) {
            try {
                FileStore store = Files.getFileStore(folder);
                long used = store.getTotalSpace() - store.getUnallocatedSpace();
                resize(Math.max(PAGE_BYTES, used) + tries * MORE_BYTES + "");
                return;
            } catch (IOException grown) {
                // The database writes meanwhile; space in use cannot be removed.
                if (tries == TRIES) {
                    throw new UncheckedIOException(grown);
                }
            }
        }
    }

    /** Makes space available again. */
    void free() {
        try {
            resize(ROOMY);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void resize(String size) throws IOException {
        Subprocess.output("mount", "-o", "remount,size=" + size, folder.toString());
    }

    void unmount() {
        // Processes that still use it must not block the rest of the cleanup.
        run("umount", "--lazy", folder.toString());
    }

    private static void run(String... command) {
        try {
            Subprocess.output(command);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
