package dev.troupe.simulator.cluster;

import java.util.Locale;

/** What only some runs of {@link VolumeSimulator} reach. */
enum VolumePath {
    A_MOVE_SUCCEEDS,
    A_DRAIN_MOVES_A_VOLUME,
    TWO_VOLUMES_MOVE_TOGETHER,
    A_REVERT_SUCCEEDS,
    TWO_VOLUMES_ARE_UNDONE_TOGETHER,
    A_RESTORE_SUCCEEDS,
    A_LOST_VOLUME_COMES_BACK,
    A_COPY_GIVES_WAY,
    A_PROMOTION_LOSES_WRITES,
    AN_OPERATION_FAILS_WITH_A_CLOSED_VOLUME,
    A_STANDBY_COPY_IS_REPLACED,
    OLD_CONTENT_IS_SET_ASIDE;

    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
