package dev.troupe.workload.deployment.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.Timestamps;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A modifiable list of a Deployment's conditions. */
final class DeploymentConditions {
    private final ArrayNode list;
    private final Instant now;

    DeploymentConditions(JsonNode existing, Instant now) {
        this.list = Conditions.copy(existing);
        this.now = now;
    }

    @Nullable
    JsonNode find(String type) {
        JsonNode found = Conditions.in(list, type);
        return found.isMissingNode() ? null : found;
    }

    /** The reason of the condition, empty if there is none. */
    String reason(String type) {
        JsonNode condition = find(type);
        return condition == null ? "" : Json.text(condition, "reason");
    }

    /** Sets a condition; does not change one with the same status and reason. */
    void set(String type, String status, String reason, String message) {
        JsonNode before = find(type);
        if (before != null
                && Json.text(before, "status").equals(status)
                && Json.text(before, "reason").equals(reason)) {
            return;
        }
        renew(type, status, reason, message);
    }

    /** As {@link #set}, but always updates the time of the last update. */
    void renew(String type, String status, String reason, String message) {
        Conditions.set(list, type, status, now)
                .put("lastUpdateTime", Timestamps.format(now))
                .put("reason", reason)
                .put("message", message);
    }

    /** Copies a condition of a ReplicaSet without changes. */
    void copy(JsonNode condition) {
        String type = Json.text(condition, "type");
        JsonNode before = find(type);
        if (before != null && Json.text(before, "reason").equals(Json.text(condition, "reason"))) {
            return;
        }
        remove(type);
        ObjectNode copy = condition.deepCopy();
        list.add(copy.put("lastUpdateTime", Json.text(condition, "lastTransitionTime")));
    }

    void remove(String type) {
        Conditions.remove(list, type);
    }

    ArrayNode list() {
        return list;
    }
}
