package dev.troupe.undoplanner.plan;

import dev.troupe.api.ResourceKey;

/** Something that an undo does not put back, and why. */
public record Note(Type type, ResourceKey key, String message) {
    /** The kinds of reasons. */
    public enum Type {
        /** Somebody else has changed it since. */
        CONFLICT,
        /** It cannot come back. */
        LOST,
        /** It belongs to a controller, or the user has excluded it. */
        LEFT
    }

    public static Note conflict(ResourceKey key, String message) {
        return new Note(Type.CONFLICT, key, message);
    }

    public static Note lost(ResourceKey key, String message) {
        return new Note(Type.LOST, key, message);
    }

    public static Note left(ResourceKey key, String message) {
        return new Note(Type.LEFT, key, message);
    }
}
