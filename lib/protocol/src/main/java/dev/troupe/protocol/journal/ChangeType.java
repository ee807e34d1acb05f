package dev.troupe.protocol.journal;

/** The type of a change to an object. */
public enum ChangeType {
    /** The object was created. */
    CREATED,
    /** The object changed. */
    UPDATED,
    /** The object was deleted; an object of the same name later uses the same persistence id. */
    DELETED
}
