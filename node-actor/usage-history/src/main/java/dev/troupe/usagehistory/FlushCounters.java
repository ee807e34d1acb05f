package dev.troupe.usagehistory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The flushes that a loop device has completed. The kernel sends it one flush at a time, for all writers that wait.
 *
 * @param device its number, as in {@code st_dev}
 * @param millis the time that they took
 */
record FlushCounters(long device, long count, long millis) {
    // The fields of /sys/dev/block/NUMBER/stat, which Linux has had since 5.5.
    private static final int FLUSHES = 15;
    private static final int FLUSH_MILLIS = 16;

    /** Empty for any other device, whose flushes may be those of several volumes. */
    static Optional<FlushCounters> ofLoopDevice(long device) throws IOException {
        long major = (device >> 8) & 0xfff;
        long minor = (device & 0xff) | ((device >> 12) & 0xfff00);
        Path directory = Path.of("/sys/dev/block", major + ":" + minor);
        if (!Files.isDirectory(directory.resolve("loop"))) {
            return Optional.empty();
        }
        String[] fields = Files.readString(directory.resolve("stat")).strip().split(" +", -1);
        if (fields.length <= FLUSH_MILLIS) {
            return Optional.empty();
        }
        return Optional.of(
                new FlushCounters(device, Long.parseLong(fields[FLUSHES]), Long.parseLong(fields[FLUSH_MILLIS])));
    }

    /** False if the volume has another device now, or a counter has overflowed. */
    boolean continues(FlushCounters earlier) {
        return device == earlier.device && count >= earlier.count && millis >= earlier.millis;
    }
}
