package dev.troupe.storage.copies;

import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.file.FileTrees;
import dev.troupe.storage.LocalVolumeFiles;
import dev.troupe.storage.adapter.LoopImages;
import dev.troupe.storage.adapter.PoolFormat;
import dev.troupe.storage.plan.ImageSize;
import dev.troupe.storage.port.Mounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One pool: a file system in a sparse file that is as large as the disk, or a plain folder if the disk itself will do. */
public final class PoolFolder {

    private static final Logger LOG = LoggerFactory.getLogger(PoolFolder.class);

    private final PoolFormat format;
    private final Path file;
    private final Path folder;
    private final Mounts mounts;

    /** The size that this process has given the file system. */
    private long size;

    PoolFolder(PoolFormat format, Path file, Path folder, Mounts mounts) {
        this.format = format;
        this.file = file;
        this.folder = folder;
        this.mounts = mounts;
    }

    boolean exists() {
        return Files.exists(file) || Files.isDirectory(folder.resolve("copies"));
    }

    /** In a plain folder without subvolumes, a volume would gain nothing. */
    public boolean takesVolumes() {
        return format == PoolFormat.BTRFS || Files.exists(file);
    }

    boolean contains(Path path) {
        return path.startsWith(folder);
    }

    /** Mounts the pool if necessary. */
    public synchronized Path open() throws IOException {
        Path copies = folder.resolve("copies");
        if (Files.isDirectory(copies) && Files.isWritable(copies)) {
            return folder;
        }
        if (Files.exists(file) && mounts.below(folder).contains(folder)) {
            // After an error of the disk, Btrfs is read-only, and XFS shows nothing any more.
            if (!Files.isDirectory(copies)) {
                mounts.unmount(folder);
            } else if (!PoolFormat.unmount(folder)) {
                return folder;
            }
        }
        DurableFiles.createDirectories(folder);
        if (Files.exists(file)) {
            format.mount(file, folder);
        }
        DurableFiles.createDirectories(folder.resolve("volumes"));
        DurableFiles.createDirectories(copies);
        return folder;
    }

    /** A plain folder that has copies stays as it is. */
    synchronized void create() throws IOException {
        DurableFiles.createDirectories(folder);
        if (!Files.exists(file) && !hasContent() && !format.isNative(folder)) {
            Path draft = file.resolveSibling("pool.new");
            Path trial = Files.createDirectories(file.resolveSibling("trial"));
            try {
                Files.deleteIfExists(draft);
                format.format(draft, diskBytes());
                format.mount(draft, trial);
                mounts.unmount(trial);
                FileTrees.delete(folder);
                DurableFiles.rename(draft, file);
            } finally {
                Files.deleteIfExists(draft);
            }
        }
        open();
    }

    private boolean hasContent() throws IOException {
        return !LocalVolumeFiles.entries(folder.resolve("copies")).isEmpty()
                || !LocalVolumeFiles.entries(folder.resolve("volumes")).isEmpty();
    }

    private long diskBytes() throws IOException {
        return ImageSize.ofNew(Files.getFileStore(file.resolveSibling("")).getTotalSpace(), 1L << 43);
    }

    /** Follows a disk that has been enlarged, and tells of a file system that has stopped. */
    void lookAfter() throws IOException {
        if (!Files.isWritable(open())) {
            LOG.error(
                    "the pool {} is read-only after an error of its disk. Make room there, and restart the machine",
                    folder);
        } else if (Files.exists(file) && size < diskBytes()) {
            size = diskBytes();
            new LoopImages().resize(file, size);
            new LoopImages().growMounted(file, folder);
        }
    }

    /** Returns when the disk shows the space of all that was deleted. */
    void releaseSpace() throws IOException {
        format.settle(open());
        if (Files.exists(file)) {
            PoolFormat.trim(folder);
        }
    }
}
