package dev.troupe.storage;

import dev.troupe.api.Failures;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.storage.copies.Blocks;
import dev.troupe.storage.copies.CopyPool;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where the files of volumes lie: in the folder of images, or in the pool. For one in the pool, the former has an empty folder, so that
 * a release without pools fails to mount the volume and does not create it anew. The caller holds the volume's lock.
 */
final class ImageFiles {
    private static final Logger LOG = LoggerFactory.getLogger(ImageFiles.class);
    private static final List<String> ENDINGS = List.of("", ".new", ".grows", ".grows.partial");

    private final Path images;
    private final CopyPool pool;

    ImageFiles(Path images, CopyPool pool) {
        this.images = images;
        this.pool = pool;
    }

    /** The volume's file, which may be missing. A plain file counts even if the pool has one too. */
    Path find(String name) throws IOException {
        Path plain = images.resolve(name);
        return !Files.isRegularFile(plain) && mayBePooled(name) && Files.exists(pooled(name)) ? pooled(name) : plain;
    }

    /** A crash can leave a volume in the pool without its folder. But a broken pool must not stop other volumes. */
    private boolean mayBePooled(String name) {
        return pool.hasFile() && (Files.isDirectory(images.resolve(name)) || hasPool(name));
    }

    boolean isPooled(String name) throws IOException {
        return !find(name).startsWith(images);
    }

    private Path pooled(String name) throws IOException {
        return pool.open().resolve("volumes").resolve(name);
    }

    /** The file for a volume that has none. */
    Path forNew(String name, boolean wantsPool) throws IOException {
        DurableFiles.createDirectories(images);
        Path plain = images.resolve(name);
        if (wantsPool && hasPool(name)) {
            DurableFiles.createDirectories(plain);
            return pooled(name);
        }
        Files.deleteIfExists(plain);
        return plain;
    }

    /** A volume works without the pool too. */
    private boolean hasPool(String name) {
        try {
            pool.open();
            return pool.hasFile();
        } catch (IOException e) {
            LOG.warn("cannot use the pool for volume {}: {}", name, Failures.text(e));
            return false;
        }
    }

    /** Moves a volume that is not mounted into the pool. After a failure it stays where it is. */
    void adopt(String name) throws IOException {
        Path plain = images.resolve(name);
        if (Files.isRegularFile(plain) && !Files.exists(images.resolve(name + ".grows")) && hasPool(name)) {
            Path draft = VolumeGrowth.draft(pooled(name));
            try {
                Blocks.copy(plain, draft, pool);
                DurableFiles.rename(draft, pooled(name));
            } catch (IOException e) {
                LOG.warn("volume {} stays outside the pool: {}", name, Failures.text(e));
                Files.deleteIfExists(draft);
                return;
            }
            Files.delete(plain);
        }
        if (isPooled(name)) {
            DurableFiles.createDirectories(plain);
        }
    }

    /** Brings a file to where {@link #rename} can give it a volume's name, and returns that place. */
    Path stage(Path file, String name, boolean wantsPool) throws IOException {
        DurableFiles.createDirectories(images);
        Path draft = VolumeGrowth.draft(wantsPool && hasPool(name) ? pooled(name) : images.resolve(name));
        Files.deleteIfExists(draft);
        try {
            Files.createLink(draft, file);
        } catch (FileSystemException otherFileSystem) {
            Blocks.copy(file, draft, pool);
        }
        return draft;
    }

    /** Gives a file the name of a volume, in its own folder, and removes any other file of that volume. */
    void rename(Path file, String name) throws IOException {
        Path plain = images.resolve(name);
        Path target = file.resolveSibling(name);
        if (Files.isDirectory(plain) && target.equals(plain)) {
            Files.delete(plain);
        }
        DurableFiles.rename(file, target);
        if (!target.equals(plain)) {
            Files.deleteIfExists(plain);
            DurableFiles.createDirectories(plain);
        } else if (mayBePooled(name)) {
            Files.deleteIfExists(pooled(name));
        }
    }

    /** The volume's file, or what a crash has left of it. */
    Optional<Path> any(String name) throws IOException {
        Path file = find(name);
        return ENDINGS.stream()
                .map(ending -> file.resolveSibling(name + ending))
                .filter(Files::exists)
                .findFirst();
    }

    void delete(String name) throws IOException {
        boolean mayBePooled = mayBePooled(name);
        for (String ending : ENDINGS) {
            if (mayBePooled) {
                Files.deleteIfExists(pooled(name + ending));
            }
            Files.deleteIfExists(images.resolve(name + ending));
        }
    }
}
