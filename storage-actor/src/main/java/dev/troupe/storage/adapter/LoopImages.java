package dev.troupe.storage.adapter;

import dev.troupe.host.file.LoopDevice;
import dev.troupe.host.process.Subprocess;
import dev.troupe.storage.port.VolumeImages;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Loop devices, and ext4 file systems on them, with the programs of util-linux and e2fsprogs. */
public final class LoopImages implements VolumeImages {
    /** The exit code of blkid for a device without a file system or partitions. */
    static final int NOTHING_FOUND = 2;

    /** How long a device may stay after its last mount. */
    private static final long RELEASE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /**
     * File system tools get no timeout. Their run time grows with the size and the number of files, and killing one may
     * damage the file system.
     */
    static final Duration NO_LIMIT = Duration.ofMillis(Long.MAX_VALUE);

    private static final long CAP_SYS_RESOURCE = 1L << 24;

    /** A smaller file system with blocks of 4 KiB would have no journal. */
    private static final long MIN_BYTES_FOR_LARGE_SECTORS = 8L << 20;

    /** Below this size, blocks of 1 KiB leave noticeably more room for files. */
    private static final long MIN_BYTES_FOR_LARGE_BLOCKS = 512L << 20;

    /** Whether this machine has loop devices and the programs. */
    public static boolean areSupported() {
        try {
            return Subprocess.run("sh", "-c", "losetup --find && command -v mkfs.ext4 && command -v resize2fs")
                    .ok();
        } catch (IOException noShell) {
            return false;
        }
    }

    @Override
    public void resize(Path image, long bytes) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(Math.max(bytes, file.length()));
        }
        Optional<Path> device = device(image);
        if (device.isPresent()) {
            Subprocess.output("losetup", "--set-capacity", device.get().toString());
        }
    }

    /**
     * Without the directory lost+found, because some databases refuse a directory that is not empty. The machine's configuration could
     * choose blocks as large as its pages, which other machines cannot mount.
     */
    @Override
    public void format(Path image, Path disk) throws IOException {
        SectorSize sectors = sectorsOfNew(image, disk);
        boolean hasLargeBlocks = sectors == SectorSize.LARGE || Files.size(image) >= MIN_BYTES_FOR_LARGE_BLOCKS;
        makeFileSystem("mkfs.ext4 -q -F -m 0 -b " + (hasLargeBlocks ? 4096 : 1024), sectors, image);
        runToEnd("debugfs", "-w", "-R", "rmdir lost+found", image.toString());
    }

    private static SectorSize sectorsOfNew(Path image, Path disk) throws IOException {
        if (Files.size(image) < MIN_BYTES_FOR_LARGE_SECTORS) {
            return SectorSize.SMALL;
        }
        // After the file's first reflink, XFS in newer kernels refuses direct I/O with small sectors.
        if (liesOn(image, "xfs") || WholeWrites.hasChecksums(image)) {
            return SectorSize.LARGE;
        }
        if (ImagePaths.isInBtrfsPool(image)) {
            return SectorSize.neededOn(disk);
        }
        // Large sectors get direct I/O, or else keep each request within one page.
        return SectorSize.SMALL.allowsDirectIo(disk) ? SectorSize.SMALL : SectorSize.LARGE;
    }

    private static boolean liesOn(Path file, String type) throws IOException {
        return Files.getFileStore(file).type().equals(type);
    }

    /** @param formatter a program and its options, separated by spaces */
    static void makeFileSystem(String formatter, SectorSize sectors, Path image) throws IOException {
        List<String> command = new ArrayList<>(List.of(formatter.split(" ")));
        command.addAll(sectors.labelOptions());
        command.add(image.toString());
        runToEnd(command.toArray(String[]::new));
    }

    /** Space of deleted files returns to the machine. */
    @Override
    public void mount(Path image, Path target) throws IOException {
        mountFile(image, "ext4", "discard", target);
        shortenQueue(image);
    }

    /** The kernel removes the loop device with the mount. The option {@code loop} could not choose its sectors. */
    static void mountFile(Path image, String type, String options, Path target) throws IOException {
        try (LoopDevice device = LoopDevices.attach(image, SectorSize.of(image, type))) {
            try {
                var _ = WholeWrites.enforce(image, device);
                runToEnd("mount", "-w", "-t", type, "-o", options, device.path().toString(), target.toString());
            } finally {
                device.detach();
            }
        }
    }

    /** A large flush would otherwise put 160 MB ahead of each commit, and of the node's own journal. */
    private static void shortenQueue(Path image) throws IOException {
        setQueue(image, "nr_requests", "8");
    }

    /**
     * For each commit, Btrfs writes adjacent blocks of its log in turns to both copies of the metadata. Only a scheduler merges
     * them, and a loop device has none by default.
     */
    static void mergeWrites(Path image) throws IOException {
        setQueue(image, "scheduler", "mq-deadline");
    }

    private static void setQueue(Path image, String setting, String value) throws IOException {
        LoopDevices.forEachOf(image, device -> device.setQueue(setting, value));
    }

    @Override
    public boolean enforceWholeWrites(Path image) throws IOException {
        Optional<LoopDevice> opened = LoopDevices.open(image);
        if (opened.isEmpty()) {
            return true;
        }
        try (LoopDevice device = opened.get()) {
            return WholeWrites.enforce(image, device);
        }
    }

    @Override
    public boolean reserve(Path image) throws IOException {
        return WholeWrites.reserve(image);
    }

    @Override
    public boolean canReserve(Path image) throws IOException {
        return WholeWrites.canReserve(image);
    }

    @Override
    public boolean needsOwnBlocks(Path image, Path probe) throws IOException {
        if (!liesOn(image, "xfs") || enforceWholeWrites(image)) {
            return false;
        }
        Files.deleteIfExists(probe);
        return SectorSize.SMALL.allowsDirectIoTo(Files.createFile(probe));
    }

    @Override
    public void stopDeviceDiscards(Path image) throws IOException {
        LoopDevices.forEachOf(image, LoopDevice::stopDiscarding);
    }

    @Override
    public void setDiscard(Path directory, boolean discards) throws IOException {
        String options = Subprocess.output("findmnt", "-n", "-o", "FS-OPTIONS", "--mountpoint", directory.toString());
        if (List.of(options.split("[,\\s]")).contains("discard") != discards) {
            runToEnd("mount", "-o", discards ? "remount,discard" : "remount,nodiscard", directory.toString());
        }
    }

    @Override
    public boolean fillsFile(Path image) throws IOException {
        return new Ext4Image(image).fillsFile();
    }

    @Override
    public void mountDevice(Path device, Path target, String type) throws IOException {
        Subprocess.Result probe = Subprocess.run("blkid", "--probe", device.toString());
        if (probe.exitCode() == NOTHING_FOUND) {
            formatDevice(device, type);
        } else if (!probe.ok()) {
            throw new IOException("cannot recognize the content of " + device + ": " + probe.said());
        }
        runToEnd("mount", device.toString(), target.toString());
    }

    private static void formatDevice(Path device, String type) throws IOException {
        if (type.equals("btrfs")) {
            // Before btrfs-progs 6.7 its sectors are as large as a page, so a kernel with other pages could not mount
            // it.
            runToEnd("mkfs", "-t", type, "-s", "4096", device.toString());
        } else {
            runToEnd("mkfs", "-t", type, device.toString());
        }
    }

    @Override
    public long usedBytes(Path image) throws IOException {
        return 1024
                * Long.parseLong(Subprocess.output("du", "-k", image.toString()).split("\\s")[0]);
    }

    @Override
    public boolean isClean(Path image) throws IOException {
        return new Ext4Image(image).e2fsck("-n").ok();
    }

    @Override
    public void copy(Path image, Path copy, long bytes) throws IOException {
        awaitRelease(image);
        resize(copy, bytes); // fails early if the disk cannot have such a file
        runToEnd("cp", "--reflink=auto", "--sparse=always", image.toString(), copy.toString());
        Ext4Image copied = new Ext4Image(copy);
        copied.setLength(Math.max(bytes, copied.bytes()));
    }

    @Override
    public boolean canGrowMounted() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/status")).stream()
                .filter(line -> line.startsWith("CapEff:"))
                .anyMatch(line -> (Long.parseUnsignedLong(line.split("\\s+")[1], 16) & CAP_SYS_RESOURCE) != 0);
    }

    @Override
    public void growFileSystem(Path image) throws IOException {
        Optional<Path> device = device(image);
        if (device.isPresent() && isMounted(device.get())) {
            if (!canGrowMounted()) {
                throw new IOException("the node lacks the capability CAP_SYS_RESOURCE, so the volume grows only when"
                        + " all its pods have ended and another one starts");
            }
            runToEnd("resize2fs", device.get().toString());
            return;
        }
        awaitRelease(image);
        new Ext4Image(image).grow();
    }

    @Override
    public void growMounted(Path device, Path directory) throws IOException {
        String type = Files.getFileStore(directory).type();
        switch (type) {
            case "ext3", "ext4" -> runToEnd("resize2fs", device.toString());
            case "xfs" -> runToEnd("xfs_growfs", "-d", directory.toString());
            case "btrfs" -> runToEnd("btrfs", "filesystem", "resize", "max", directory.toString());
            default -> throw new IOException("file systems of the type " + type + " cannot be enlarged");
        }
    }

    /** Runs a program that changes a file system. Mounting does so too: it replays the journal. */
    static void runToEnd(String... command) throws IOException {
        Subprocess.Result result = Subprocess.run(List.of(command), "", NO_LIMIT);
        if (!result.ok()) {
            throw new IOException(String.join(" ", command) + " failed: " + result.said());
        }
    }

    private static boolean isMounted(Path device) throws IOException {
        return Files.readAllLines(Path.of("/proc/self/mounts")).stream()
                .anyMatch(line -> line.startsWith(device + " "));
    }

    /** The kernel removes a device when its last user closes it, for example a program that looks at new disks. */
    @Override
    public void awaitRelease(Path image) throws IOException {
        long end = System.nanoTime() + RELEASE_NANOS;
        for (Optional<Path> device = device(image); device.isPresent(); device = device(image)) {
            if (System.nanoTime() > end) {
                throw new IOException("cannot change " + image + ": its device " + device.get()
                        + " is still in use, perhaps by a process with mounts of its own");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    @Override
    public Path attach(Path image) throws IOException {
        try (LoopDevice device = LoopDevices.attach(image, SectorSize.SMALL)) {
            var _ = WholeWrites.enforce(image, device);
            shortenQueue(image);
            return device.path();
        }
    }

    @Override
    public Optional<Path> device(Path image) throws IOException {
        return LoopDevices.of(image).stream().findFirst();
    }

    @Override
    public void detach(Path image) throws IOException {
        LoopDevices.detach(image);
    }
}
