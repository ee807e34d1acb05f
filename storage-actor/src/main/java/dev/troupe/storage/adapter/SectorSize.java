package dev.troupe.storage.adapter;

import dev.troupe.host.file.LoopDevice;
import dev.troupe.host.process.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The sectors of the loop device below a file system (ADR 136). They are chosen when it is created, and never change, because its
 * blocks and its applications may rely on them. Its label records them, so every copy of the file has the same.
 */
enum SectorSize {
    /** Sectors that suit every application. Block volumes have them, and so do all file systems without the label. */
    SMALL(512),

    /** Some disks allow direct I/O only with these. */
    LARGE(4096);

    private static final String LABEL_OF_LARGE = "troupe-4k";
    private static final long PROBE_BYTES = 1 << 20;

    private final int bytes;

    SectorSize(int bytes) {
        this.bytes = bytes;
    }

    int bytes() {
        return bytes;
    }

    /** The options with which mkfs records this size, for ext4, Btrfs and XFS alike. */
    List<String> labelOptions() {
        return this == LARGE ? List.of("-L", LABEL_OF_LARGE) : List.of();
    }

    /** Reads the sector size from the label of the file system in a file. */
    static SectorSize of(Path image, String type) throws IOException {
        Subprocess.Result label = Subprocess.run(
                "blkid",
                "--probe",
                "--match-types",
                type,
                "--match-tag",
                "LABEL",
                "--output",
                "value",
                image.toString());
        if (!label.ok() && label.exitCode() != LoopImages.NOTHING_FOUND) {
            throw new IOException("cannot read the label of " + image + ": " + label.said());
        }
        return label.output().strip().equals(LABEL_OF_LARGE) ? LARGE : SMALL;
    }

    /**
     * Returns {@link #LARGE} only if this directory's disk allows direct I/O with large sectors and not with small
     * ones.
     */
    static SectorSize neededOn(Path directory) throws IOException {
        return !SMALL.allowsDirectIo(directory) && LARGE.allowsDirectIo(directory) ? LARGE : SMALL;
    }

    /** It takes a trial, because the kernel's rule depends on its version and on the file system. */
    boolean allowsDirectIo(Path directory) throws IOException {
        return allowsDirectIoTo(Files.createTempFile(directory, "sectors", ".probe"));
    }

    /** Tries it with a new, empty file, and deletes that. */
    boolean allowsDirectIoTo(Path probe) throws IOException {
        try {
            new LoopImages().resize(probe, PROBE_BYTES);
            try (LoopDevice device = LoopDevices.attach(probe, this)) {
                try {
                    return device.useDirectIo();
                } finally {
                    device.detach();
                }
            }
        } finally {
            Files.delete(probe);
        }
    }
}
