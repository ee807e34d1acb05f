package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;

/** Defaults for LimitRanges: a container's default limit is the maximum, and its default request is that limit. */
final class LimitRangeDefaults {
    private static final String LIMIT = "default";
    private static final String REQUEST = "defaultRequest";

    private LimitRangeDefaults() {}

    static void apply(ObjectNode limitRange) {
        for (JsonNode item : limitRange.path("spec").path("limits")) {
            if (item instanceof ObjectNode limits && Json.text(limits, "type").equals("Container")) {
                copy(limits, "max", LIMIT);
                copy(limits, LIMIT, REQUEST);
                copy(limits, "min", REQUEST);
            }
        }
    }

    private static void copy(ObjectNode limits, String from, String to) {
        limits.path(from).deepCopy().properties().forEach(entry -> {
            if (!limits.path(to).has(entry.getKey())) {
                TreeDefaults.child(limits, to).set(entry.getKey(), entry.getValue());
            }
        });
    }
}
