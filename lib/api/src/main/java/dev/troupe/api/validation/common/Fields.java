package dev.troupe.api.validation.common;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads trees as Go structs: an absent field, null, or a value of another type is the type's zero value. So no rule
 * throws an exception for an unexpected tree.
 */
public final class Fields {
    private static final JsonNode NOTHING = JsonNodeFactory.instance.arrayNode(0);

    private Fields() {}

    public static boolean has(JsonNode node, String field) {
        JsonNode value = node.get(field);
        return value != null && !value.isNull();
    }

    public static String text(JsonNode node, String field) {
        JsonNode value = node.get(field);
        return value == null ? "" : text(value);
    }

    public static String text(JsonNode value) {
        return value.isNull() ? "" : value.asText("");
    }

    public static long number(JsonNode node, String field) {
        JsonNode value = node.get(field);
        return value == null ? 0 : value.asLong(0);
    }

    public static @Nullable Long optionalNumber(JsonNode node, String field) {
        return has(node, field) ? number(node, field) : null;
    }

    public static boolean flag(JsonNode node, String field) {
        JsonNode value = node.get(field);
        return value != null && value.asBoolean(false);
    }

    /** Whether the field is present and false. */
    public static boolean isFalse(JsonNode node, String field) {
        return has(node, field) && !flag(node, field);
    }

    /** The list under {@code field}, empty if there is none. */
    public static JsonNode list(JsonNode node, String field) {
        JsonNode value = node.get(field);
        return value != null && value.isArray() ? value : NOTHING;
    }

    /** The object under {@code field}, or a missing node, which reads as empty. */
    public static JsonNode object(JsonNode node, String field) {
        return node.get(field) instanceof ObjectNode object ? object : MissingNode.getInstance();
    }

    public static Set<Map.Entry<String, JsonNode>> entries(JsonNode node, String field) {
        return object(node, field).properties();
    }
}
