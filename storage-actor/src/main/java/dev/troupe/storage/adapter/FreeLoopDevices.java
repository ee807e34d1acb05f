package dev.troupe.storage.adapter;

import dev.troupe.host.file.LoopDevice;
import dev.troupe.host.libc.Descriptor;
import dev.troupe.host.libc.Libc;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the free loop devices that have the limits of {@link WholeWrites}. The kernel keeps such limits for the next file of any
 * program, and newer kernels never let a device discard again.
 */
final class FreeLoopDevices {
    private static final Logger LOG = LoggerFactory.getLogger(FreeLoopDevices.class);

    private static final String PREFIX = "loop";
    private static final long LOOP_CTL_ADD = 0x4C80;
    private static final long LOOP_CTL_REMOVE = 0x4C81;

    private FreeLoopDevices() {}

    /** A device that is still in use keeps its limits until a later call. */
    static void renew() {
        try (DirectoryStream<Path> loops = Files.newDirectoryStream(Path.of("/sys/block"), PREFIX + "*")) {
            for (Path loop : loops) {
                renew(loop);
            }
        } catch (IOException e) {
            LOG.debug("cannot list the loop devices", e);
        }
    }

    private static void renew(Path loop) {
        String name = String.valueOf(loop.getFileName());
        try {
            if (LoopDevice.shownFile(name).isEmpty() && isLimited(loop.resolve("queue"))) {
                replace(Integer.parseInt(name.substring(PREFIX.length())));
            }
        } catch (IOException e) {
            LOG.debug("cannot replace the free device {}", name, e);
        }
    }

    private static boolean isLimited(Path queue) throws IOException {
        return has(queue, WholeWrites.MAX_REQUEST, WholeWrites.ONE_PAGE_KIB)
                || (has(queue, "discard_max_bytes", "0") && !has(queue, "discard_max_hw_bytes", "0"));
    }

    private static boolean has(Path queue, String setting, String value) throws IOException {
        return Files.readString(queue.resolve(setting)).strip().equals(value);
    }

    /** The kernel refuses to remove a device that somebody has opened, or has given a file. */
    private static void replace(int number) throws IOException {
        int opened = Libc.openat(Libc.AT_FDCWD, "/dev/loop-control", Libc.O_CLOEXEC);
        try (Descriptor control = new Descriptor(Libc.check(opened, "open /dev/loop-control"))) {
            MemorySegment argument = MemorySegment.ofAddress(number); // the argument is a number
            Libc.check(Libc.ioctl(control.number(), LOOP_CTL_REMOVE, argument), "remove a loop device");
            Libc.check(Libc.ioctl(control.number(), LOOP_CTL_ADD, argument), "add a loop device");
        }
    }
}
