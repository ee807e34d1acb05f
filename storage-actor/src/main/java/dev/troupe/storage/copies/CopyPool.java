package dev.troupe.storage.copies;

import dev.troupe.api.Failures;
import dev.troupe.host.file.DiskBudget;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.file.FileTrees;
import dev.troupe.storage.LocalVolumeFiles;
import dev.troupe.storage.adapter.CopyPrograms;
import dev.troupe.storage.plan.ImageSize;
import dev.troupe.storage.port.Mounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder for copies, and for volumes with instant snapshots. If the node's disk has no reflinks, it is an XFS file system in a
 * sparse file, which is created at the first need.
 */
public final class CopyPool {
    private static final Logger LOG = LoggerFactory.getLogger(CopyPool.class);

    private final Path root;
    private final Path file;
    private final Path folder;
    private final Mounts mounts;
    private final DiskBudget budget;

    /** Each process tries once to replace a plain folder without copies, because xfsprogs may be installed by now. */
    private boolean isDecided;

    public CopyPool(LocalVolumeFiles places, Mounts mounts, DiskBudget budget) {
        this.root = places.copies();
        this.file = places.poolFile();
        this.folder = root.resolve("pool");
        this.mounts = mounts;
        this.budget = budget;
    }

    /** Whether the pool is a file system of its own. */
    public boolean hasFile() {
        return Files.exists(file);
    }

    boolean exists() {
        return hasFile() || Files.isDirectory(folder.resolve("copies"));
    }

    /** Creates or mounts the pool if necessary. */
    public synchronized Path open() throws IOException {
        // A file system that has stopped after an error of the disk shows nothing any more.
        if (Files.isDirectory(folder.resolve("copies")) && (hasFile() || isDecided || hasCopies())) {
            return folder;
        }
        DurableFiles.createDirectories(folder);
        if (mounts.below(folder).contains(folder) && hasFile()) {
            mounts.unmount(folder);
        }
        if (!hasFile() && !hasCopies() && !CopyPrograms.hasReflinks(folder)) {
            FileTrees.delete(folder);
            DurableFiles.createDirectories(folder);
            create();
        }
        isDecided = true;
        if (hasFile()) {
            CopyPrograms.mountPool(file, folder);
        }
        DurableFiles.createDirectories(folder.resolve("volumes"));
        DurableFiles.createDirectories(folder.resolve("copies"));
        return folder;
    }

    private boolean hasCopies() throws IOException {
        return !LocalVolumeFiles.entries(folder.resolve("copies")).isEmpty()
                || !LocalVolumeFiles.entries(folder.resolve("volumes")).isEmpty();
    }

    private void create() throws IOException {
        requireRoom(0);
        Path draft = root.resolve("pool.new");
        Path trial = Files.createDirectories(root.resolve("trial"));
        try {
            Files.deleteIfExists(draft);
            CopyPrograms.formatPool(
                    draft, ImageSize.ofNew(Files.getFileStore(root).getTotalSpace(), 1L << 43));
            CopyPrograms.mountPool(draft, trial);
        } catch (IOException e) {
            LOG.warn("snapshots of volumes will be full copies, because there is no pool: {}", Failures.text(e));
            Files.deleteIfExists(draft);
            return;
        }
        mounts.unmount(trial);
        DurableFiles.rename(draft, file);
    }

    /** @throws IOException if so many further bytes would take the disk's reserve */
    public void requireRoom(long bytes) throws IOException {
        budget.requireRoom(bytes);
    }

    boolean hasRoom(long bytes) throws IOException {
        return budget.hasRoom(bytes);
    }
}
