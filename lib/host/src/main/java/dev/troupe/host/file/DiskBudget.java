package dev.troupe.host.file;

import dev.troupe.api.Failures;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps Troupe's own data from filling a node's disk so far that pods are evicted. Thread-safe; its methods may block. */
public final class DiskBudget {
    private static final Logger LOG = LoggerFactory.getLogger(DiskBudget.class);

    private final Path folder;
    private final LongUnaryOperator reserve;
    private final List<Runnable> reclaimers = new CopyOnWriteArrayList<>();

    /**
     * @param folder a place on the disk, which need not exist yet
     * @param reserve gives the bytes that must stay free, for the disk's size in bytes
     */
    public DiskBudget(Path folder, LongUnaryOperator reserve) {
        this.folder = folder;
        this.reserve = reserve;
    }

    /** A budget that leaves this share of the disk free. */
    public static DiskBudget ofPercent(Path folder, int percent) {
        return new DiskBudget(folder, size -> size / 100 * percent);
    }

    /** A budget by the same rule for the disk of that folder, which leaves at least this share free. It has no reclaimers. */
    public DiskBudget forFolder(Path other, int minFreePercent) {
        return new DiskBudget(other, size -> Math.max(reserve.applyAsLong(size), size / 100 * minFreePercent));
    }

    /** How many bytes must stay free. */
    public long reserveBytes() throws IOException {
        long size = diskBytes(folder);
        if (size == 0) {
            throw new IOException("cannot determine the size of the disk of " + folder);
        }
        return reserve.applyAsLong(size);
    }

    /** Whether the reserve stays free if so many further bytes are written. */
    public boolean hasRoom(long bytes) throws IOException {
        return spareBytes() >= bytes;
    }

    /** What is free beyond the reserve. It may be negative. */
    public long spareBytes() throws IOException {
        return existing(folder).getUsableSpace() - reserveBytes();
    }

    /** @throws IOException if so many further bytes would take from the reserve */
    public void requireRoom(long bytes) throws IOException {
        if (!hasRoom(bytes)) {
            throw new IOException("the node's disk is too full: " + (reserveBytes() >> 20) + " MiB must stay free"
                    + (bytes >> 20 > 0 ? ", and this needs " + (bytes >> 20) + " MiB" : ""));
        }
    }

    /** Registers a task that deletes expendable data while the reserve is not free, and returns when the disk shows the space. */
    public void addReclaimer(Runnable reclaimer) {
        reclaimers.add(reclaimer);
    }

    /** Runs the reclaimers in the order of their registration. Returns whether they have turned a lack of room into room. */
    public boolean reclaim() {
        boolean hadRoom = isReserveFree();
        for (Runnable reclaimer : reclaimers) {
            try {
                reclaimer.run();
            } catch (RuntimeException e) {
                LOG.warn("cannot free space on the disk of {}: {}", folder, Failures.text(e));
            }
        }
        return !hadRoom && isReserveFree();
    }

    private boolean isReserveFree() {
        return existing(folder).getUsableSpace() >= reserve.applyAsLong(diskBytes(folder));
    }

    /** The size of the file system that has or would have this path; 0 if it is unknown. */
    public static long diskBytes(Path path) {
        return existing(path).getTotalSpace();
    }

    private static File existing(Path path) {
        Path parent = path.toAbsolutePath().getParent();
        return parent == null || Files.exists(path) ? path.toFile() : existing(parent);
    }
}
