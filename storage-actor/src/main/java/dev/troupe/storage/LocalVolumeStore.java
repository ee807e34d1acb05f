package dev.troupe.storage;

import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.file.FileTrees;
import dev.troupe.protocol.volume.SizeLimit;
import dev.troupe.storage.plan.VolumeSpec;
import dev.troupe.storage.port.HostStorage;
import dev.troupe.storage.port.Mounts;
import dev.troupe.storage.port.VolumeImages;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * The built-in provisioner's volumes on this node. Each has a folder with the name of its PersistentVolume. If a file
 * limits its size, this folder is a mount point, or the volume is a block device. Both exist only while pods use the
 * volume.
 */
final class LocalVolumeStore {
    static final String DELETE = "Delete";

    private static final int EVERYBODY = 0777;
    private static final List<String> IMAGE_ENDINGS = List.of("", ".new", ".grows", ".grows.partial");

    private final VolumeUsers users;
    private final Path folders;
    private final Path images;
    private final Path policies;
    private final Mounts mounts;
    private final VolumeImages files;
    private final Map<String, ReentrantLock> locks = new ConcurrentHashMap<>();

    /** @param state the agent's state folder */
    LocalVolumeStore(Path state, HostStorage host, VolumeUsers users) {
        this.users = users;
        this.folders = state.resolve("volumes");
        this.images = state.resolve("volume-images");
        this.policies = state.resolve("volume-policies");
        this.mounts = host.mounts();
        this.files = host.images();
    }

    /** A volume that only this thread changes. */
    private interface Held extends AutoCloseable {
        @Override
        void close();
    }

    private Held hold(String volume) {
        ReentrantLock lock = locks.computeIfAbsent(volume, _ -> new ReentrantLock());
        lock.lock();
        return lock::unlock;
    }

    /** The folder or block device of a volume. The first pod creates it. */
    Path open(VolumeSpec.LocalVolume volume) throws IOException {
        String name = volume.volume();
        try (Held _ = hold(name)) {
            setPolicy(name, volume.policy());
            if (volume.isBlock()) {
                DurableFiles.createDirectories(images);
                files.resize(images.resolve(name), volume.sizeBytes());
                return files.attach(images.resolve(name));
            }
            Path folder = folders.resolve(name);
            switch (volume.limit()) {
                case NONE -> create(folder);
                case FILE_SYSTEM -> mount(images.resolve(name), mountPoint(name), volume.sizeBytes());
            }
            return folder;
        }
    }

    /** As {@link #open}, for a device of the node. An empty one gets a file system. */
    Path openDevice(VolumeSpec.NodePath volume) throws IOException {
        String name = volume.volume();
        try (Held _ = hold(name)) {
            setPolicy(name, DELETE); // of the mount point: the content is on the device
            Path folder = mountPoint(name);
            if (!mounts.below(folder).contains(folder)) {
                files.mountDevice(volume.path(), folder, volume.fileSystem().isEmpty() ? "ext4" : volume.fileSystem());
            }
            return folder;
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

    private static void create(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            DurableFiles.createDirectories(folder);
            VolumeOwnership.setMode(folder, EVERYBODY);
        }
    }

    /**
     * The parent is a shared mount. Without this, a process with mounts of its own, such as one that {@code ip netns
     * exec} started, would keep the volume's device in use after the last pod.
     */
    private Path mountPoint(String name) throws IOException {
        Path folder = folders.resolve(name);
        Files.createDirectories(folder);
        mounts.share(folders);
        return folder;
    }

    private void mount(Path image, Path folder, long bytes) throws IOException {
        boolean isMounted = mounts.below(folder).contains(folder);
        if (!Files.exists(image)) {
            if (isMounted) {
                mounts.unmount(folder);
            }
            // It gets its name when it is complete.
            Path draft = image.resolveSibling(image.getFileName() + ".new");
            DurableFiles.createDirectories(images);
            Files.deleteIfExists(draft);
            files.resize(draft, bytes);
            files.format(draft);
            files.mount(draft, folder);
            VolumeOwnership.setMode(folder, EVERYBODY);
            DurableFiles.rename(draft, image);
            return;
        }
        if (!isMounted) {
            grow(image, bytes);
            files.mount(image, folder);
        }
    }

    /** The mark stays if this is interrupted, so that the next call completes it. */
    private void grow(Path image, long bytes) throws IOException {
        Path mark = image.resolveSibling(image.getFileName() + ".grows");
        if (Files.size(image) < bytes || Files.exists(mark)) {
            DurableFiles.write(mark, DurableFiles.Access.PRIVATE, "");
            files.resize(image, bytes);
            files.growFileSystem(image);
            Files.delete(mark);
        }
    }

    /**
     * Changes the size of a volume that pods are using. Others get theirs when they are used again.
     *
     * @return whether the volume has its size now
     */
    boolean resize(VolumeSpec.LocalVolume volume) throws IOException {
        String name = volume.volume();
        try (Held _ = hold(name)) {
            Path folder = folders.resolve(name);
            if (!users.isUsed(name)) {
                return false;
            }
            if (volume.isBlock()) {
                resizeDevice(images.resolve(name), volume.sizeBytes());
                return true;
            }
            if (volume.limit() == SizeLimit.FILE_SYSTEM && mounts.below(folder).contains(folder)) {
                grow(images.resolve(name), volume.sizeBytes());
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
            Path folder = folders.resolve(volume.volume());
            boolean isMounted = mounts.below(folder).contains(folder);
            if (isMounted) {
                files.growMounted(volume.path(), folder);
            }
            return isMounted;
        }
    }

    private void resizeDevice(Path image, long bytes) throws IOException {
        if (Files.size(image) < bytes) {
            files.resize(image, bytes);
        }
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

    private void release(String name) throws IOException {
        Path folder = folders.resolve(name);
        if (mounts.below(folder).contains(folder)) {
            mounts.unmount(folder);
        } else if (Files.exists(images.resolve(name))) {
            files.detach(images.resolve(name));
        }
    }

    /** Deletes a volume with its content. */
    void delete(String name) throws IOException {
        try (Held _ = hold(name)) {
            release(name);
            Path folder = folders.resolve(name);
            if (Files.isDirectory(folder)) {
                FileTrees.delete(folder);
            }
            for (String ending : IMAGE_ENDINGS) {
                Files.deleteIfExists(images.resolve(name + ending));
            }
            Files.deleteIfExists(policies.resolve(name));
        }
        locks.remove(name);
    }

    /**
     * Deletes an unused volume that is only an empty folder, such as the mount point of a device.
     *
     * @return whether it is deleted
     */
    boolean deleteIfEmpty(String name) throws IOException {
        try (Held _ = hold(name)) {
            Path folder = folders.resolve(name);
            if (users.isUsed(name) || !content(name).equals(folder)) {
                return false;
            }
            try {
                Files.deleteIfExists(folder);
            } catch (DirectoryNotEmptyException hasContent) {
                return false;
            }
            Files.deleteIfExists(policies.resolve(name));
        }
        locks.remove(name);
        return true;
    }

    /** The file or folder that holds a volume's content. */
    Path content(String name) {
        return IMAGE_ENDINGS.stream()
                .map(ending -> images.resolve(name + ending))
                .filter(Files::exists)
                .findFirst()
                .orElse(folders.resolve(name));
    }

    /** The names of all volumes on this node. */
    Set<String> present() throws IOException {
        Set<String> names = new TreeSet<>();
        for (Path parent : new Path[] {folders, images}) {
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
