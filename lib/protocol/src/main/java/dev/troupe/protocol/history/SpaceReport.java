package dev.troupe.protocol.history;

import java.util.List;
import java.util.Objects;

/**
 * The disk usage of the journal and the free space for it, as one control node sees them.
 *
 * @param journalBytes the size of its files, with the indices and unused pages
 * @param historyBytes the size of the replaced versions of objects; 0 while the journal is too small to count them
 * @param limitBytes the maximum size of the history
 * @param writers the users with the most history, the largest first
 * @param disks the disks of the control nodes that have answered; empty for an external database
 * @param warnings sentences for operators; empty if all is well
 */
public record SpaceReport(
        long journalBytes,
        long historyBytes,
        long limitBytes,
        List<Writer> writers,
        List<Disk> disks,
        List<DroppedHistory> dropped,
        List<String> warnings) {
    /** The history of one user in one resource. */
    public record Writer(String user, String resource, long bytes) {}

    /**
     * The disk of an embedded database. Members send it to each other, so its fields must stay.
     *
     * @param slowed the writers whose writes this node has refused in the last minute
     * @param unreadable the paths of some objects that this node cannot read from its database
     */
    public record Disk(String node, long freeBytes, long reserveBytes, List<String> slowed, List<String> unreadable) {
        private static final int LOW_RESERVES = 4;

        public Disk {
            unreadable = Objects.requireNonNullElse(unreadable, List.of()); // 0.5.0 does not send it
        }

        /** The free bytes above the reserve, which writes may use; negative if less than the reserve is free. */
        public long spare() {
            return freeBytes - reserveBytes;
        }

        /** Whether the free space is less than {@link #LOW_RESERVES} times the reserve. */
        public boolean nearsReserve() {
            return freeBytes / LOW_RESERVES < reserveBytes;
        }

        /** For messages. */
        public String text() {
            return "the disk of " + (node.isEmpty() ? "the database" : "the control node " + node) + " has "
                    + mebibytes(freeBytes) + " free, and its reserve is " + mebibytes(reserveBytes);
        }
    }

    /** A size for messages. */
    public static String mebibytes(long bytes) {
        return (bytes >> 20) + " MiB";
    }
}
