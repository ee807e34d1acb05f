package dev.troupe.protocol.pod;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import java.time.Instant;

/** The condition of pods that the cluster ends for its own reasons. Policies of Jobs can ignore such failures. */
public final class DisruptionTarget {
    public static final String CONDITION = "DisruptionTarget";

    private DisruptionTarget() {}

    /** A strategic merge patch that adds the condition to the status of a pod with this uid. */
    public static ObjectNode patch(String uid, String reason, String message, Instant now) {
        ObjectNode patch = Json.object();
        patch.putObject("metadata").put("uid", uid);
        Conditions.set(patch.putObject("status"), CONDITION, true, now)
                .put("reason", reason)
                .put("message", message);
        return patch;
    }
}
