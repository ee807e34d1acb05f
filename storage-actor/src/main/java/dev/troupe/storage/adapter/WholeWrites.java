package dev.troupe.storage.adapter;

import dev.troupe.host.file.LoopDevice;
import dev.troupe.host.libc.Descriptor;
import dev.troupe.host.libc.Libc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/**
 * Keeps a loop device from confirming a write of which a full disk has taken only a part (ADR 136). Some kernels do that for buffered
 * writes.
 */
final class WholeWrites {
    static final String MAX_REQUEST = "max_sectors_kb";

    /** A file system takes a buffered write within one page as a whole, or not at all. */
    static final String ONE_PAGE_KIB = "4";

    /**
     * The file systems that overwrite a file in place. Others may need new blocks, so a reservation is no guarantee.
     */
    private static final Set<String> OVERWRITING_TYPES = Set.of("ext4", "tmpfs");

    private WholeWrites() {}

    /** Turns on direct I/O, or else limits each request to one page. Returns false if a write can still be taken in part. */
    static boolean enforce(Path image, LoopDevice device) throws IOException {
        if (!hasChecksums(image) && device.useDirectIo()) {
            if (device.queue(MAX_REQUEST).equals(ONE_PAGE_KIB)) { // a device keeps the limit of its last file
                device.setQueue(MAX_REQUEST, device.queue("max_hw_sectors_kb"));
            }
            return true;
        }
        if (!device.queue(MAX_REQUEST).equals(ONE_PAGE_KIB)) {
            device.setQueue(MAX_REQUEST, ONE_PAGE_KIB);
        }
        return device.queue(MAX_REQUEST).equals(ONE_PAGE_KIB) && writesWholePages(image, device);
    }

    /** Direct I/O could damage the checksums of a file that lies on Btrfs outside the pool. */
    static boolean hasChecksums(Path image) throws IOException {
        return !ImagePaths.isInBtrfsPool(image)
                && Files.getFileStore(image).type().equals("btrfs");
    }

    /** With small sectors, a request may begin in one page and end in the next. The Btrfs pool writes only whole blocks of 4 KiB. */
    private static boolean writesWholePages(Path image, LoopDevice device) throws IOException {
        return image.endsWith(ImagePaths.BTRFS_POOL + ".img")
                || Integer.parseInt(device.queue("logical_block_size")) == SectorSize.LARGE.bytes();
    }

    static boolean canReserve(Path image) throws IOException {
        return OVERWRITING_TYPES.contains(Files.getFileStore(image).type());
    }

    /** Allocates all holes of a file, so that no write to it needs free space. Returns false if that fails. */
    static boolean reserve(Path image) throws IOException {
        if (!canReserve(image)) {
            return false;
        }
        int number = Libc.openat(Libc.AT_FDCWD, image.toString(), Libc.O_CLOEXEC | Libc.O_RDWR);
        try (Descriptor file = new Descriptor(Libc.check(number, "open " + image))) {
            return Libc.fallocate(file.number(), 0, 0, Files.size(image)) == 0;
        }
    }
}
