package dev.troupe.host.file;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.troupe.api.Failures;
import dev.troupe.host.libc.Libc;
import dev.troupe.host.process.Subprocess;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An open loop device. It keeps its file until it is closed, so no other node can get it between a check and its removal.
 *
 * <p>Containers share the kernel's devices, and may have the same paths for different files. So the path that the kernel shows only
 * selects the devices that are worth opening. {@link #has} and {@link #hasFileBelow} prove whose a device is.
 *
 * @param name such as {@code loop0}
 */
public record LoopDevice(String name, int descriptor) implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LoopDevice.class);

    private static final long LOOP_CLR_FD = 0x4C01;
    private static final long LOOP_SET_STATUS64 = 0x4C04;
    private static final long LOOP_GET_STATUS64 = 0x4C05;
    private static final long LOOP_SET_DIRECT_IO = 0x4C08;
    private static final int CLONE_FS = 0x200;

    /** The size of {@code struct loop_info64}, which begins with the device and the inode of the file. */
    private static final int STATUS_LONGS = 29;

    private static final int SIZE_LIMIT = 4;

    /** A change of the queue waits for all requests, however slow the disk is. */
    private static final Duration NO_LIMIT = Duration.ofMillis(Long.MAX_VALUE);

    private static final int READ_ATTEMPTS = 5;
    private static final Pattern DELETED = Pattern.compile(" \\(deleted\\)$");

    /** The device is being removed, or this process is not meant to use it. */
    private static final Set<Integer> OUT_OF_REACH = Set.of(Libc.ENXIO, Libc.ENOENT, Libc.EPERM, Libc.EACCES);

    public interface Visitor {
        void visit(LoopDevice device) throws IOException;
    }

    /** Opens each device whose {@link #shownFile} passes a test. The visitor must prove that the device is its own. */
    public static void forEach(Predicate<Path> isCandidate, Visitor visitor) throws IOException {
        try (DirectoryStream<Path> loops = Files.newDirectoryStream(Path.of("/sys/block"), "loop*")) {
            for (Path loop : loops) {
                String name = String.valueOf(loop.getFileName());
                if (shownFile(name).filter(isCandidate).isEmpty()) {
                    continue;
                }
                Optional<LoopDevice> opened = open(name);
                if (opened.isPresent()) {
                    try (LoopDevice device = opened.get()) {
                        visitor.visit(device);
                    }
                }
            }
        }
    }

    public static Optional<LoopDevice> open(String name) throws IOException {
        int result = Libc.openat(Libc.AT_FDCWD, "/dev/" + name, Libc.O_CLOEXEC);
        if (OUT_OF_REACH.contains(-result)) {
            LOG.debug("cannot open /dev/{}: {}", name, Libc.strerror(-result));
            return Optional.empty();
        }
        return Optional.of(new LoopDevice(name, Libc.check(result, "open /dev/" + name)));
    }

    /** The path of a device's file, which may be deleted or in another mount namespace. Empty for a free device; any program may free one at any time. */
    public static Optional<Path> shownFile(String name) throws IOException {
        Path file = backingFile(name);
        for (int attempt = 1; Files.exists(file); attempt++) {
            try {
                return Optional.of(
                        Path.of(DELETED.matcher(Files.readString(file).strip()).replaceFirst("")));
            } catch (IOException e) {
                if (attempt == READ_ATTEMPTS) {
                    throw e;
                }
            }
        }
        return Optional.empty();
    }

    private static Path backingFile(String name) {
        return Path.of("/sys/block", name, "loop/backing_file");
    }

    public Path path() {
        return Path.of("/dev", name);
    }

    /** Whether its file has the device and the inode of this one. */
    public boolean has(Path file) throws IOException {
        Map<String, Object> wanted = Files.readAttributes(file, "unix:dev,ino");
        try (Arena memory = Arena.ofConfined()) {
            MemorySegment status = memory.allocate(JAVA_LONG, STATUS_LONGS);
            int result = Libc.ioctl(descriptor, LOOP_GET_STATUS64, status);
            if (result < 0) { // it is free, or its file is on a broken file system, which this file is not
                LOG.debug("cannot identify the file of {}: {}", path(), Libc.strerror(-result));
                return false;
            }
            return wanted.equals(
                    Map.of("dev", status.getAtIndex(JAVA_LONG, 0), "ino", status.getAtIndex(JAVA_LONG, 1)));
        }
    }

    /**
     * Whether its file is at or below a path of this process. It may be deleted, or on a file system that is shut down.
     *
     * @param place a path without symbolic links
     */
    public boolean hasFileBelow(Path place) throws IOException {
        Optional<Path> shown = shownFile(name).filter(file -> file.startsWith(place));
        return shown.isPresent() && (wasOpenedHere(shown.get()) || hasBelow(shown.get(), place));
    }

    /** As {@link #has}, but false if the path leads to no file below the place. An application may have put a link into its volume. */
    public boolean hasBelow(Path file, Path place) throws IOException {
        return Files.isRegularFile(file) && file.toRealPath().startsWith(place) && has(file);
    }

    /**
     * Whether its file was opened in this mount namespace. That needs no access to the file. The kernel shows a path from the reader's
     * root if the file lies below that root, and otherwise in full. So a thread takes the path's first directory as its root.
     */
    private boolean wasOpenedHere(Path file) throws IOException {
        Path directory = Path.of("/").resolve(file.getName(0));
        if (!Files.isDirectory(directory)) {
            return false;
        }
        String full = Files.readString(backingFile(name));
        try (InputStream shown = new FileInputStream(backingFile(name).toFile())) {
            FutureTask<byte[]> fromDirectory = new FutureTask<>(() -> {
                Libc.check(Libc.unshare(CLONE_FS), "give a thread its own root");
                Libc.check(Libc.chroot(directory), "change a thread's root to " + directory);
                return shown.readAllBytes();
            });
            Thread.ofPlatform().name("loop-device-root").start(fromDirectory);
            return full.equals(directory + new String(fromDirectory.get(), StandardCharsets.UTF_8));
        } catch (ExecutionException e) {
            throw new IOException("cannot tell whose device " + path() + " is: " + Failures.text(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while identifying " + path());
        }
    }

    /** Returns false if the kernel refuses. The device may be in use, and its sectors stay as they are. */
    public boolean useDirectIo() throws IOException {
        MemorySegment on = MemorySegment.ofAddress(1); // the argument is a number
        int result = Libc.ioctl(descriptor, LOOP_SET_DIRECT_IO, on);
        if (result == -Libc.EINVAL) {
            return false;
        }
        Libc.check(result, "turn on direct I/O for " + path());
        return true;
    }

    /** A setting of its queue, such as {@code nr_requests}. */
    public String queue(String setting) throws IOException {
        return Files.readString(queueFile(setting)).strip();
    }

    /** A device also works without the setting, for example in a container whose /sys is read-only. */
    public void setQueue(String setting, String value) throws IOException {
        Path file = queueFile(setting);
        Subprocess.Result result = Subprocess.run(List.of("tee", file.toString()), value, NO_LIMIT);
        if (!result.ok()) {
            LOG.debug("cannot set {} to {}: {}", file, value, result.said());
        }
    }

    /** Turns off discards on this device. That lasts until the device is removed from the kernel. */
    public void stopDiscarding() throws IOException {
        if (!queue("discard_max_bytes").equals("0")) {
            setQueue("discard_max_bytes", "0");
        }
    }

    private Path queueFile(String setting) {
        return Path.of("/sys/block", name, "queue", setting);
    }

    /** Makes all requests fail that go beyond this size, which must not be 0. Its file is not changed. */
    public void limitSize(long bytes) throws IOException {
        try (Arena memory = Arena.ofConfined()) {
            MemorySegment status = memory.allocate(JAVA_LONG, STATUS_LONGS);
            Libc.check(Libc.ioctl(descriptor, LOOP_GET_STATUS64, status), "read the settings of " + path());
            status.setAtIndex(JAVA_LONG, SIZE_LIMIT, bytes);
            Libc.check(Libc.ioctl(descriptor, LOOP_SET_STATUS64, status), "shorten " + path());
        }
    }

    /** The kernel frees the device when its last user closes it. */
    public void detach() throws IOException {
        int result = Libc.ioctl(descriptor, LOOP_CLR_FD, MemorySegment.NULL);
        if (result != -Libc.ENXIO) {
            Libc.check(result, "detach " + path());
        }
    }

    @Override
    public void close() {
        Libc.close(descriptor);
    }
}
