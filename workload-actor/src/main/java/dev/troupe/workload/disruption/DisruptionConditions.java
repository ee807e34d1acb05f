package dev.troupe.workload.disruption;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import java.time.Instant;

/** The conditions of a disruption budget. */
final class DisruptionConditions {
    static final String ALLOWED = "DisruptionAllowed";
    static final String SYNC_FAILED = "SyncFailed";

    private DisruptionConditions() {}

    /** Sets the condition of a budget after its {@code disruptionsAllowed}. */
    static void allowed(ObjectNode status, Instant now) {
        boolean any = status.path("disruptionsAllowed").asLong() > 0;
        set(status, any, any ? "SufficientPods" : "InsufficientPods", "", now);
    }

    /** Records that the controller cannot calculate the status. */
    static void failed(ObjectNode status, String why, Instant now) {
        set(status, false, SYNC_FAILED, why, now);
    }

    private static void set(ObjectNode status, boolean allowed, String reason, String message, Instant now) {
        ObjectNode condition = Conditions.set(status, ALLOWED, allowed, now)
                .put("reason", reason)
                .put("message", message);
        // The API omits a zero, so the controller would write it again and again.
        if (status.has("observedGeneration")) {
            condition.set("observedGeneration", status.get("observedGeneration"));
        }
    }
}
