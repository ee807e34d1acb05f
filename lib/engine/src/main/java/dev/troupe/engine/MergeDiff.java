package dev.troupe.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;

/**
 * The JSON merge patch from one object to another. Events contain it, so that a replay can be compared with the stored
 * objects.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc7386">RFC 7386</a>
 */
public final class MergeDiff {
    private MergeDiff() {}

    /** The patch from {@code before} to {@code after}; empty if they are equal. Objects contain no nulls. */
    public static ObjectNode between(JsonNode before, JsonNode after) {
        ObjectNode patch = Json.object();
        before.properties().forEach(e -> {
            if (!after.has(e.getKey())) {
                patch.putNull(e.getKey());
            }
        });
        after.properties().forEach(e -> {
            JsonNode old = before.get(e.getKey());
            JsonNode value = e.getValue();
            if (old == null) {
                patch.set(e.getKey(), value);
            } else if (old.isObject() && value.isObject()) {
                ObjectNode inside = between(old, value);
                if (!inside.isEmpty()) {
                    patch.set(e.getKey(), inside);
                }
            } else if (!old.equals(value)) {
                patch.set(e.getKey(), value);
            }
        });
        return patch;
    }
}
