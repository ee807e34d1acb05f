package dev.troupe.storage.adapter;

import dev.troupe.host.file.LoopDevice;
import dev.troupe.host.file.MountPoint;
import dev.troupe.host.process.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Finds the loop devices of this node's files. */
final class LoopDevices {
    private LoopDevices() {}

    static List<Path> of(Path image) throws IOException {
        List<Path> found = new ArrayList<>();
        forEachOf(image, device -> found.add(device.path()));
        return found;
    }

    /** Opens the device of a file, if it has one. */
    static Optional<LoopDevice> open(Path image) throws IOException {
        for (Path path : of(image)) {
            Optional<LoopDevice> device = LoopDevice.open(String.valueOf(path.getFileName()));
            if (device.isPresent()) {
                if (device.get().has(image)) { // it may have passed to another file meanwhile
                    return device;
                }
                device.get().close();
            }
        }
        return Optional.empty();
    }

    /** As {@link #open}. A file without a device gets one with these sectors. */
    static LoopDevice attach(Path image, SectorSize sectors) throws IOException {
        Optional<LoopDevice> existing = open(image);
        if (existing.isPresent()) {
            return existing.get();
        }
        FreeLoopDevices.renew();
        String size = Integer.toString(sectors.bytes());
        Path created = Path.of(Subprocess.output("losetup", "--find", "--show", "--sector-size", size, image.toString())
                .strip());
        return LoopDevice.open(String.valueOf(created.getFileName()))
                .orElseThrow(() -> new IOException("cannot open " + created + ", the new device of " + image));
    }

    static void detach(Path image) throws IOException {
        forEachOf(image, LoopDevice::detach);
        FreeLoopDevices.renew();
    }

    static void forEachOf(Path image, LoopDevice.Visitor visitor) throws IOException {
        Path file = image.toRealPath();
        LoopDevice.forEach(shown -> Objects.equals(shown.getFileName(), file.getFileName()), device -> {
            if (device.has(file)) {
                visitor.visit(device);
            }
        });
    }

    /** Removes the devices of all files below a directory, also of deleted ones. */
    static void detachBelow(Path directory) throws IOException {
        Path real = Files.exists(directory) ? directory.toRealPath() : directory;
        List<Path> roots = possibleRoots(real);
        LoopDevice.forEach(
                shown -> shown.startsWith(real) || !filesFor(shown, roots, real).isEmpty(), device -> {
                    if (isBelow(device, roots, real)) {
                        device.detach();
                    }
                });
        FreeLoopDevices.renew();
    }

    private static boolean isBelow(LoopDevice device, List<Path> roots, Path directory) throws IOException {
        Path shown = LoopDevice.shownFile(device.name()).orElse(null);
        if (shown == null) {
            return false;
        }
        for (Path file : filesFor(shown, roots, directory)) {
            if (device.hasBelow(file, directory)) {
                return true;
            }
        }
        return device.hasFileBelow(directory);
    }

    /** Once a file's mount is gone, as after the restart of a container, the kernel shows its path from the root of that mount. */
    private static List<Path> possibleRoots(Path directory) throws IOException {
        List<Path> roots = new ArrayList<>();
        for (Path above = directory; above != null; above = above.getParent()) {
            roots.add(above);
        }
        for (MountPoint mount : MountPoint.below(directory)) {
            if (mount.source().startsWith("/dev/loop")) {
                roots.add(mount.path());
            }
        }
        return roots;
    }

    /** The files below the directory for which the kernel's path may stand. */
    private static List<Path> filesFor(Path shown, List<Path> roots, Path directory) {
        return roots.stream()
                .map(root -> Path.of(root.toString(), shown.toString()))
                .filter(file -> file.startsWith(directory) && Files.isRegularFile(file))
                .toList();
    }
}
