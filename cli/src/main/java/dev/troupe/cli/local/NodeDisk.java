package dev.troupe.cli.local;

import dev.troupe.api.Failures;
import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.chaos.machine.FileSystemShutdown;
import dev.troupe.chaos.machine.LoopDisk;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.file.MountPoint;
import dev.troupe.host.process.Subprocess;
import dev.troupe.storage.adapter.LoopImages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The disk of one host in a cluster with {@code --node-disks}: ext4 in a sparse file, mounted as the host's data
 * directory. Only containerd's records of running containers lie on the machine's disk, because they say what to remove
 * from the host after a power cut.
 */
public final class NodeDisk {
    static final long DEFAULT_BYTES = 32L << 30;

    /** The directory on the disk with containerd's images, its database, and the containers' own file systems. */
    static final String IMAGES = "containerd-root";

    private final ClusterDirectory directory;
    private final String host;
    private final Path image;

    /** @param host a node, or the host of the shared database */
    public NodeDisk(ClusterDirectory directory, String host) {
        this.directory = directory;
        this.host = host;
        this.image = directory.diskImage(host);
    }

    /** Where it is mounted. */
    public Path directory() {
        return directory.data(host);
    }

    /** Does nothing if it exists, whatever its size. */
    public void create(long bytes) {
        if (Files.exists(image)) {
            return;
        }
        Path draft = image.resolveSibling(host + ".new");
        Path disks = image.resolveSibling("");
        try {
            DurableFiles.createDirectories(disks);
            DurableFiles.write(draft, DurableFiles.Access.PRIVATE, "");
            new LoopImages().resize(draft, bytes);
            new LoopImages().format(draft, disks);
            DurableFiles.rename(draft, image);
        } catch (IOException e) {
            throw failure("create", e);
        }
    }

    /** @throws IOException if the host has no disk, or it is not mounted */
    FileSystemShutdown open() throws IOException {
        return FileSystemShutdown.open(directory(), List.of(image.toRealPath()));
    }

    /** Does nothing if it is mounted, or if the host has no disk. */
    void mount() {
        if (!Files.exists(image)) {
            return;
        }
        try {
            if (!isMounted(directory())) {
                DurableFiles.createDirectories(directory());
                new LoopImages().mount(image, directory());
            }
            Path containerd = directory().resolve("containerd");
            if (!host.equals(ClusterDirectory.DATABASE_HOST) && !isMounted(containerd)) {
                Path outside = image.resolveSibling(host + ".containerd");
                ClusterDirectory.close(outside);
                DurableFiles.createDirectories(containerd);
                linkImages(outside);
                Subprocess.output("mount", "--bind", "--make-private", outside.toString(), containerd.toString());
            }
        } catch (IOException e) {
            throw failure("mount", e);
        }
    }

    /** containerd's images and database lie on the disk, and lose power with it. */
    private void linkImages(Path containerd) throws IOException {
        Path images = directory().resolve(IMAGES);
        ClusterDirectory.close(images);
        if (!Files.isSymbolicLink(containerd.resolve("root"))) {
            Files.createSymbolicLink(containerd.resolve("root"), images);
        }
    }

    private static boolean isMounted(Path mountPoint) throws IOException {
        return MountPoint.below(mountPoint).stream()
                .anyMatch(mount -> mount.path().equals(mountPoint));
    }

    /** Writes all that is cached, and frees its loop device. Does nothing if it is not mounted. */
    void unmount() {
        try {
            Path disks = image.resolveSibling("");
            if (Files.exists(disks)) { // the file itself may have been deleted
                DiskRelease.release(LoopDisk.below(List.of(disks.toRealPath().resolve(image.getFileName()))));
            }
        } catch (IOException e) {
            throw failure("unmount", e);
        }
    }

    private UncheckedIOException failure(String action, IOException cause) {
        return new UncheckedIOException(
                "cannot " + action + " the disk of " + host + ": " + Failures.text(cause), cause);
    }
}
