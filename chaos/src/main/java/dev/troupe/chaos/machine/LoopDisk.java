package dev.troupe.chaos.machine;

import dev.troupe.host.file.LoopDevice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A loop device with a file of this process's mount namespace. It is also found when the file system with that file is shut down.
 *
 * @param name such as {@code loop0}
 * @param file the path of its file, which may be deleted
 * @param attachment tells this use of the device from a later one, whose file may have the same path in another container
 */
public record LoopDisk(String name, Path file, long attachment) {
    private static final Path DEVICES = Path.of("/sys/block");

    /** A limit of 0 would mean none. Btrfs does not use its first 64 KiB. */
    private static final long SMALLEST_BYTES = 4096;

    /**
     * Returns the loop devices whose backing files are at or below these paths. A device comes before the devices whose
     * files are stored on it.
     *
     * @param places paths without symbolic links, none of which is below another
     */
    public static List<LoopDisk> below(List<Path> places) throws IOException {
        List<LoopDisk> found = new ArrayList<>();
        for (Path place : places) {
            LoopDevice.forEach(shown -> shown.startsWith(place), device -> {
                if (device.hasFileBelow(place)) {
                    String name = device.name();
                    Path file = LoopDevice.shownFile(name).orElseThrow();
                    found.add(new LoopDisk(name, file, attachmentOf(name)));
                }
            });
        }
        found.sort(Comparator.comparingInt(disk -> disk.file.getNameCount()));
        return found;
    }

    /** The kernel creates this directory, with a new inode number, whenever the device gets a file. */
    private static long attachmentOf(String name) throws IOException {
        return (long) Files.getAttribute(DEVICES.resolve(name).resolve("loop"), "unix:ino");
    }

    public Path device() {
        return Path.of("/dev", name);
    }

    /** As {@code 7:0}. */
    String number() throws IOException {
        return Files.readString(DEVICES.resolve(name).resolve("dev")).strip();
    }

    /** Whether it still has its file. */
    public boolean isAttached() {
        try {
            return attachmentOf(name) == attachment;
        } catch (IOException free) {
            return false;
        }
    }

    /** The kernel frees it when its last user has gone. */
    public void detach() throws IOException {
        ifAttached(LoopDevice::detach);
    }

    /** Makes all later I/O requests fail, by shrinking the device. Its backing file is not changed. */
    void refuseRequests() throws IOException {
        ifAttached(device -> device.limitSize(SMALLEST_BYTES));
    }

    private void ifAttached(LoopDevice.Visitor action) throws IOException {
        Optional<LoopDevice> opened = LoopDevice.open(name);
        if (opened.isPresent()) {
            try (LoopDevice device = opened.get()) {
                if (isAttached()) {
                    action.visit(device);
                }
            }
        }
    }
}
