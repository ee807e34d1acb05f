package dev.troupe.simulator.members;

import java.util.Locale;

/** The rare paths that some seeds must reach. */
enum MemberPath {
    COMMAND_OF_A_DOWNED_JVM,
    COPY_AFTER_PURGE,
    DAMAGED_LOG,
    FINISHED_UPGRADE,
    FIVE_VOTERS,
    FORGOTTEN_NAME,
    FOUNDED_BESIDE_A_MEMBER,
    FULL_QUEUES_ALONE,
    INTERRUPTED_RECOVERY,
    LATE_ADMISSION,
    LEAD_HANDED_OVER,
    LOG_REPLACED,
    MAJORITY_LOST,
    NO_LEASE,
    NO_ROOM_FOR_TWO_DATABASES,
    RECOVERY_FROM_THE_LOG,
    REFUSED_WRITE,
    REPETITION,
    RESTART_FOR_A_HUNG_DISK,
    RESTORATION,
    RUNNING_MEMBER_DOWNED,
    SLOW_NODES_ALONE,
    TIMED_TAKEOVER,
    TRANSACTION_LOST,
    TWO_MEMBERS_SHIP,
    UNDECIDED_WRITE,
    UNFLUSHED_ENTRY_LOST,
    VOTER_REMOVED,
    WIPED_MEMBER,
    WRITE_IN_AN_OUTAGE;

    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
