package dev.troupe.undoplanner.plan;

/** What a step does to its object. */
public enum Action {
    CREATE,
    UPDATE,
    /** Deletes and creates it, because a field cannot be changed. */
    REPLACE,
    DELETE
}
