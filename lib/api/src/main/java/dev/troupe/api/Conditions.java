package dev.troupe.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;

/** Reads and changes the conditions in an object's status by type, for example {@code Ready} of a pod. */
public final class Conditions {
    private Conditions() {}

    /** Returns whether the condition exists and its status is True. */
    public static boolean isTrue(JsonNode object, String type) {
        return status(object, type).equals("True");
    }

    /** Returns True, False or Unknown, or an empty string if the object has no such condition. */
    public static String status(JsonNode object, String type) {
        return Json.text(find(object, type), "status");
    }

    /** Returns the condition of this type, or a missing node. */
    public static JsonNode find(JsonNode object, String type) {
        return in(object.path("status").path("conditions"), type);
    }

    /** Returns the condition of this type in a list, or a missing node. */
    public static JsonNode in(JsonNode conditions, String type) {
        for (JsonNode condition : conditions) {
            if (Json.text(condition, "type").equals(type)) {
                return condition;
            }
        }
        return MissingNode.getInstance();
    }

    /** Returns a copy of a list of conditions that the caller may change. It is empty if the list is missing. */
    public static ArrayNode copy(JsonNode conditions) {
        return conditions instanceof ArrayNode list ? list.deepCopy() : Json.array();
    }

    /** Sets a condition of an object's {@code status}, as {@link #set(ArrayNode, String, String, Instant)} does. */
    public static ObjectNode set(ObjectNode status, String type, boolean value, Instant now) {
        ArrayNode conditions =
                status.get("conditions") instanceof ArrayNode present ? present : status.putArray("conditions");
        return set(conditions, type, value ? "True" : "False", now);
    }

    /**
     * Sets the status of a condition in a list, and adds the condition if it is missing. The transition time changes only
     * with the status.
     *
     * @param status True, False or Unknown
     * @return the condition, for its reason, message and other fields
     */
    public static ObjectNode set(ArrayNode conditions, String type, String status, Instant now) {
        ObjectNode condition = in(conditions, type) instanceof ObjectNode present
                ? present
                : conditions.addObject().put("type", type);
        if (!Json.text(condition, "status").equals(status) || !condition.hasNonNull("lastTransitionTime")) {
            condition.put("status", status).put("lastTransitionTime", Timestamps.format(now));
        }
        return condition;
    }

    /** Removes the condition of this type from a list, if there is one. */
    public static void remove(ArrayNode conditions, String type) {
        conditions.removeIf(condition -> Json.text(condition, "type").equals(type));
    }
}
