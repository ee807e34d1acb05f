package dev.troupe.cli.undo;

import dev.troupe.api.ResourceKey;
import dev.troupe.pki.client.RestResponse;
import java.util.regex.Pattern;

/**
 * How a step has ended.
 *
 * @param message the reason of a failure, or what went otherwise than planned; may be empty
 */
record Result(Type type, String message) {
    enum Type {
        DONE,
        /** Somebody has changed the object since the plan was made. */
        CONFLICT,
        REFUSED,
        /** Refused because it changes a field that cannot be changed. */
        IMMUTABLE
    }

    private static final Pattern IMMUTABILITY = Pattern.compile(
            "immutable|may not (be )?change|cannot change|updates to statefulset spec|can not be (less than|modified)");

    static Result done(String message) {
        return new Result(Type.DONE, message);
    }

    static Result conflict(String what) {
        return new Result(Type.CONFLICT, "it was " + what + " since the plan was made");
    }

    static Result wouldTake(Type type, ResourceKey other) {
        return new Result(type, "it is not deleted, because it would take " + other + " with it");
    }

    static Result refused(String reason) {
        return new Result(Type.REFUSED, reason);
    }

    static Result of(RestResponse refusal) {
        // A policy that forbids a change is no reason to get around it by deleting the object.
        boolean immutable = refusal.status() == UndoApi.INVALID
                && !refusal.message().contains("denied")
                && IMMUTABILITY.matcher(refusal.message()).find();
        return new Result(immutable ? Type.IMMUTABLE : Type.REFUSED, refusal.message());
    }

    boolean isDone() {
        return type == Type.DONE;
    }
}
