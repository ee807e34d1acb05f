package dev.troupe.storage;

import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.file.FileTrees;
import dev.troupe.protocol.volume.SizeLimit;
import dev.troupe.storage.VolumeLocks.Held;
import dev.troupe.storage.WriteProtection.Margin;
import dev.troupe.storage.copies.CopyPool;
import dev.troupe.storage.plan.ImageSize;
import dev.troupe.storage.plan.VolumeContent;
import dev.troupe.storage.plan.VolumeSpec;
import dev.troupe.storage.port.HostStorage;
import dev.troupe.storage.port.Mounts;
import dev.troupe.storage.port.VolumeImages;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The built-in provisioner's volumes on this node. Each has a directory with the name of its PersistentVolume. If a file
 * limits its size, this directory is a mount point, or the volume is a block device. Both exist only while pods use the
 * volume.
 */
final class LocalVolumeStore {
    static final String DELETE = "Delete";

    private static final int EVERYBODY = 0777;

    private final VolumeUsers users;
    private final Path state;
    private final Path directories;
    private final Path imageDirectory;
    private final VolumeBackingFiles images;
    private final CopyPool pool;
    private final Path policies;
    private final Mounts mounts;
    private final VolumeImages files;
    private final VolumeGrowth growth;
    private final WriteProtection protection;
    private final ContentOrigins origins;
    private final VolumeLocks locks = new VolumeLocks();

    /** @param state the agent's state directory */
    LocalVolumeStore(Path state, HostStorage host, CopyPool pool, VolumeUsers users, InstantSource clock) {
        this.state = state;
        this.users = users;
        LocalVolumeFiles places = new LocalVolumeFiles(state);
        this.directories = places.directories();
        this.imageDirectory = places.images();
        this.images = new VolumeBackingFiles(imageDirectory, pool, host.images());
        this.pool = pool;
        this.policies = places.policies();
        this.mounts = host.mounts();
        this.files = host.images();
        this.growth = new VolumeGrowth(files, imageDirectory, clock);
        this.protection = new WriteProtection(files, mounts, pool);
        this.origins = new ContentOrigins(policies, this::content, clock);
    }

    ContentOrigins origins() {
        return origins;
    }

    WriteProtection protection() {
        return protection;
    }

    VolumeBackingFiles images() {
        return images;
    }

    VolumeHandovers handovers() {
        return new VolumeHandovers(policies);
    }

    CopyPool pool() {
        return pool;
    }

    boolean isHeld(String volume) {
        return locks.isHeld(volume);
    }

    Held hold(String volume) {
        return locks.hold(volume);
    }

    /**
     * @param path the directory or block device of a volume
     * @param wasTooSmall whether it had to grow. {@link #resize} completes this, or tells why it has failed
     */
    record Opened(Path path, boolean wasTooSmall) {}

    /** Whether the disk has the volume. A mount point alone does not count. */
    boolean exists(VolumeSpec.LocalVolume volume) throws IOException {
        return hasFile(volume) ? Files.isRegularFile(place(volume)) : Files.exists(place(volume));
    }

    private static boolean hasFile(VolumeSpec.LocalVolume volume) {
        return volume.isBlock() || volume.limit() == SizeLimit.FILE_SYSTEM;
    }

    private Path place(VolumeSpec.LocalVolume volume) throws IOException {
        return hasFile(volume) ? images.find(volume.volume()) : directories.resolve(volume.volume());
    }

    /**
     * Fails if a volume that was used before is missing. On an empty volume, a database would start from scratch behind
     * its old Service.
     */
    void requireContent(VolumeSpec.LocalVolume volume) throws IOException {
        if (!exists(volume)) {
            throw new IOException("the content of the volume " + volume.volume() + " is gone: " + place(volume)
                    + " does not exist on its node. Mount its disk, or put a copy there. To go on with an empty volume,"
                    + " run: kubectl annotate --overwrite pv " + volume.volume() + ' ' + VolumeContent.KEY + '='
                    + VolumeContent.NEW);
        }
    }

    /** The first pod creates the volume. One that cannot grow is opened with its old size. */
    Opened open(VolumeSpec.LocalVolume volume) throws IOException {
        String name = volume.volume();
        try (Held _ = hold(name);
                Held _ = origins.keep(name)) {
            handovers().forget(name);
            setPolicy(name, volume.policy());
            Path image = hasFile(volume) ? image(volume) : directories.resolve(name);
            if (volume.isBlock()) {
                if (!Files.exists(image)) {
                    createImage(image, volume);
                }
                return new Opened(files.attach(image), growth.isDue(image, volume));
            }
            return switch (volume.limit()) {
                case NONE -> new Opened(create(directories.resolve(name)), false);
                case FILE_SYSTEM -> mount(image, mountPoint(name), volume);
                case UNKNOWN ->
                    throw new IllegalStateException("a volume with an unknown size limit must be left alone");
            };
        }
    }

    private Path image(VolumeSpec.LocalVolume volume) throws IOException {
        String name = volume.volume();
        if (!exists(volume)) {
            return images.forNew(name, volume.wantsPool());
        }
        Path directory = directories.resolve(name);
        if (volume.isBlock()
                ? files.device(images.find(name)).isEmpty()
                : !mounts.below(directory).contains(directory)) {
            images.relocate(name, volume.wantsPool() || Files.exists(poolMark(name)));
        }
        return images.find(name);
    }

    private void createImage(Path file, VolumeSpec.LocalVolume volume) throws IOException {
        files.resize(
                file,
                ImageSize.ofNew(
                        volume.sizeBytes(), Files.getFileStore(imageDirectory).getTotalSpace()));
    }

    /** As {@link #open}, for a device of the node. An empty one gets a file system. */
    Path openDevice(VolumeSpec.NodePath volume) throws IOException {
        String name = volume.volume();
        try (Held _ = hold(name)) {
            setPolicy(name, DELETE); // of the mount point: the content is on the device
            Path directory = mountPoint(name);
            if (!mounts.below(directory).contains(directory)) {
                files.mountDevice(
                        volume.path(), directory, volume.fileSystem().isEmpty() ? "ext4" : volume.fileSystem());
            }
            return directory;
        }
    }

    /** Stores the volume's reclaim policy, which is needed when its PersistentVolume is gone. */
    void setPolicy(String name, String policy) throws IOException {
        if (!policy(name).equals(policy)) {
            DurableFiles.createDirectories(policies);
            DurableFiles.write(policies.resolve(name), DurableFiles.Access.PRIVATE, policy);
        }
    }

    /** The last reclaim policy of a volume; empty if it is unknown. */
    String policy(String name) throws IOException {
        Path file = policies.resolve(name);
        return Files.exists(file) ? Files.readString(file) : "";
    }

    private static Path create(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            DurableFiles.createDirectories(directory);
            VolumeOwnership.setMode(directory, EVERYBODY);
        }
        return directory;
    }

    /**
     * The parent is a shared mount. Without this, a process with mounts of its own, such as one that {@code ip netns
     * exec} started, would keep the volume's device in use after the last pod.
     */
    private Path mountPoint(String name) throws IOException {
        Path directory = directories.resolve(name);
        Files.createDirectories(directory);
        mounts.share(directories);
        return directory;
    }

    private Opened mount(Path image, Path directory, VolumeSpec.LocalVolume volume) throws IOException {
        boolean isMounted = mounts.below(directory).contains(directory);
        if (!Files.exists(image)) {
            if (isMounted) {
                mounts.unmount(directory);
            }
            Path draft = VolumeGrowth.draft(image);
            Files.deleteIfExists(draft);
            createImage(draft, volume);
            files.format(draft, state);
            files.mount(draft, directory);
            VolumeOwnership.setMode(directory, EVERYBODY);
            DurableFiles.rename(draft, image);
            return new Opened(directory, false);
        }
        if (isMounted) {
            return new Opened(directory, false);
        }
        growth.recoverMark(image);
        boolean isTooSmall = growth.isDue(image, volume);
        growth.beforeMount(image, volume);
        files.mount(image, directory);
        return new Opened(directory, isTooSmall);
    }

    /**
     * Changes the size of a volume that pods are using. Others get theirs when they are used again.
     *
     * @return whether the volume has its size now
     */
    boolean resize(VolumeSpec.LocalVolume volume) throws IOException {
        String name = volume.volume();
        try (Held _ = hold(name)) {
            Path directory = directories.resolve(name);
            if (!users.isUsed(name)) {
                return false;
            }
            if (volume.isBlock()
                    || (volume.limit() == SizeLimit.FILE_SYSTEM
                            && mounts.below(directory).contains(directory))) {
                Path image = images.find(name);
                long before = Files.size(image);
                protection.requireRoomToGrow(image, volume.sizeBytes());
                growth.inUse(image, volume);
                if (Files.size(image) > before) {
                    var _ = protectWrites(name, Margin.NONE); // DirectIoWatch reports what remains
                }
                return true;
            }
            return false;
        }
    }

    /**
     * Makes the file system on a device of the node as large as the device.
     *
     * @return false if it is not mounted
     */
    boolean growDevice(VolumeSpec.NodePath volume) throws IOException {
        try (Held _ = hold(volume.volume())) {
            Path directory = directories.resolve(volume.volume());
            boolean isMounted = mounts.below(directory).contains(directory);
            if (isMounted) {
                files.growMounted(volume.path(), directory);
            }
            return isMounted;
        }
    }

    /** Keeps a full disk from losing confirmed writes to a volume. Returns a warning for users if that is not possible. */
    Optional<String> protectWrites(String name, Margin margin) throws IOException {
        return protection.enforce(images.find(name), directories.resolve(name), margin);
    }

    /** From its next mount on, the volume lies in the pool whatever its claim says. */
    void keepInPool(String name) throws IOException {
        files.awaitRelease(images.find(name));
        DurableFiles.write(poolMark(name), DurableFiles.Access.PRIVATE, "");
    }

    private Path poolMark(String name) {
        return policies.resolve(name + "@pooled");
    }

    /** Whether the volume's file is mounted, or has a block device. */
    boolean isOpen(String name) throws IOException {
        Path image = images.find(name);
        return Files.isRegularFile(image) && files.device(image).isPresent();
    }

    boolean isUsed(String name) throws IOException {
        return users.isUsed(name);
    }

    /** Removes the mount or block device of a volume that no pod uses. */
    void close(String name) throws IOException {
        try (Held _ = hold(name)) {
            if (!users.isUsed(name)) {
                release(name);
            }
        }
    }

    void release(String name) throws IOException {
        Path directory = directories.resolve(name);
        if (mounts.below(directory).contains(directory)) {
            mounts.unmount(directory);
        } else if (Files.isRegularFile(images.find(name))) {
            files.detach(images.find(name));
        }
    }

    /** Deletes a volume with its content. */
    void delete(String name) throws IOException {
        try (Held _ = hold(name)) {
            release(name);
            Path directory = directories.resolve(name);
            if (Files.isDirectory(directory)) {
                FileTrees.delete(directory);
            }
            FileTrees.delete(directories.resolve(name + ".new"));
            growth.forget(images.find(name));
            images.delete(name);
            Files.deleteIfExists(poolMark(name));
            origins.forget(name);
            handovers().forget(name);
            Files.deleteIfExists(policies.resolve(name));
        }
    }

    /**
     * Deletes an unused volume that is only an empty directory, such as the mount point of a device.
     *
     * @return whether it is deleted
     */
    boolean deleteIfEmpty(String name) throws IOException {
        try (Held _ = hold(name)) {
            Path directory = directories.resolve(name);
            if (users.isUsed(name) || !content(name).equals(directory)) {
                return false;
            }
            try {
                Files.deleteIfExists(directory);
            } catch (DirectoryNotEmptyException hasContent) {
                return false;
            }
            origins.forget(name);
            handovers().forget(name);
            Files.deleteIfExists(policies.resolve(name));
        }
        return true;
    }

    /** The file or directory that holds a volume's content. */
    Path content(String name) throws IOException {
        return images.any(name).orElse(directories.resolve(name));
    }

    /** The names of all volumes on this node. */
    Set<String> present() throws IOException {
        Set<String> names = new TreeSet<>();
        for (Path parent : new Path[] {directories, imageDirectory}) {
            if (Files.isDirectory(parent)) {
                try (Stream<Path> files = Files.list(parent)) {
                    files.map(file -> file.getFileName().toString().replaceFirst("\\.(new|grows|grows\\.partial)$", ""))
                            .forEach(names::add);
                }
            }
        }
        return names;
    }
}
