package dev.troupe.apicommands.upgrade;

/** What would stop working under an older version. A rollback refuses, unless the user accepts the loss. */
public enum RollbackLoss {
    /** Volumes in the Btrfs pool, whose pods would not start. */
    POOL,
    /** Objects with kinds or fields that the older version does not know. */
    NEWER_OBJECTS
}
