package dev.troupe.history.undo;

import dev.troupe.api.ResourceKey;
import dev.troupe.pki.client.RestResponse;
import java.util.regex.Pattern;

/**
 * How a step has ended.
 *
 * @param message the reason of a failure, or what went otherwise than planned; may be empty
 */
record StepResult(Type type, String message) {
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

    static StepResult done(String message) {
        return new StepResult(Type.DONE, message);
    }

    static StepResult conflict(String what) {
        return new StepResult(Type.CONFLICT, "it was " + what + " since the plan was made");
    }

    static StepResult wouldTake(Type type, ResourceKey other) {
        return new StepResult(type, "it is not deleted, because it would take " + other + " with it");
    }

    static StepResult refused(String reason) {
        return new StepResult(Type.REFUSED, reason);
    }

    static StepResult of(RestResponse refusal) {
        // A policy that forbids a change is no reason to get around it by deleting the object.
        boolean immutable = refusal.status() == UndoApi.INVALID
                && !refusal.message().contains("denied")
                && IMMUTABILITY.matcher(refusal.message()).find();
        return new StepResult(immutable ? Type.IMMUTABLE : Type.REFUSED, refusal.message());
    }

    boolean isDone() {
        return type == Type.DONE;
    }
}
