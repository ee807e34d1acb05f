package dev.troupe.host.file;

import java.util.List;
import java.util.stream.Stream;

/**
 * The order in which a node's own data gives way on a full disk (ADR 119): what can be had again goes first. What is not listed
 * never gives way, such as volumes, the snapshots that users have taken, pushed and pinned images, and the week of usage.
 */
public final class ReclaimOrder {
    private ReclaimOrder() {}

    /** Why room is needed, from the mildest cause to the worst. */
    public enum Need {
        /** A copy that is about to be written would take from the reserve. */
        COPY,
        /** The reserve is not free. */
        RESERVE,
        /** A threshold of eviction is met. */
        SHORTAGE,
        /** The disk is about to run full. */
        FLOOR;

        public boolean isAtLeast(Need other) {
            return compareTo(other) >= 0;
        }

        /** Whether there is no time to wait for anything that could give way later. */
        public boolean isUrgent() {
            return isAtLeast(SHORTAGE);
        }
    }

    /** What can give way, in this order, and the mildest need for which it does. */
    public enum Expendable {
        /** The index of the backup target, and the blocks that a pool has freed but not given back. */
        CACHES(Need.RESERVE),
        /** Unused images that the node can pull again. */
        PULLED_IMAGES(Need.COPY),
        /** Incomplete copies, and the versions that only shorten the next transfer. */
        TRANSFERS(Need.RESERVE),
        /** Unused images that somebody must load again. */
        LOADED_IMAGES(Need.COPY),
        /** Only those whose source proves that it has the volume. */
        STANDBY_COPIES(Need.RESERVE),
        /** The full copies that running backups read. */
        BACKUPS_OUTSIDE_POOL(Need.RESERVE),
        KEPT_LOGS(Need.RESERVE),
        SCHEDULED_SNAPSHOTS(Need.RESERVE),
        /** The snapshots that running backups read. They take only what pods overwrite meanwhile. */
        BACKUPS_IN_POOL(Need.FLOOR);

        private final Need mildestNeed;

        Expendable(Need mildestNeed) {
            this.mildestNeed = mildestNeed;
        }
    }

    /** The result of one step. */
    public enum Outcome {
        /** Nothing more of this kind has to go, or can go. */
        DONE,
        /** This kind may yet give room, as when an image is too young, or the disk shows freed space late. */
        PENDING
    }

    /** What gives way for a need, in its order. */
    public static List<Expendable> steps(Need need) {
        return Stream.of(Expendable.values())
                .filter(kind -> need.isAtLeast(kind.mildestNeed))
                .toList();
    }

    /** Whether the next step may follow one with this outcome. */
    public static boolean goesOn(Need need, Outcome outcome) {
        return outcome == Outcome.DONE || need.isUrgent();
    }
}
