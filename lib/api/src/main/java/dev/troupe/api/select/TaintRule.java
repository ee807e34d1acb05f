package dev.troupe.api.select;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;

/**
 * A DeviceTaintRule.
 *
 * @param selector a missing node selects no device, and an empty object selects all
 */
public record TaintRule(JsonNode selector, Taint taint) {

    public static TaintRule of(JsonNode rule) {
        JsonNode spec = rule.path("spec");
        return new TaintRule(
                spec.path("deviceSelector"),
                Taint.of(Json.array().add(spec.path("taint"))).getFirst());
    }

    public boolean selects(String driver, String pool, String device) {
        return selector.isObject() && matches("driver", driver) && matches("pool", pool) && matches("device", device);
    }

    private boolean matches(String field, String name) {
        return !selector.hasNonNull(field) || Json.text(selector, field).equals(name);
    }
}
