package dev.troupe.api.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The normalized form in which all objects are stored: without nulls, and without the zeros that Go omits in JSON.
 * {@code value: ""} of a variable is removed, {@code replicas: 0} stays, since Go has a pointer there. Go writes
 * {@code {}} for structs that are no pointers; it is removed where it means nothing.
 */
public final class NormalForm {
    private NormalForm() {}

    /**
     * Normalizes {@code object}. Never throws, whatever values the object contains.
     *
     * @return whether anything was removed
     */
    public static boolean apply(ObjectNode object, Schema schema) {
        return schema.type() == Schema.Type.MAP ? entries(object, schema.items()) : fields(object, schema);
    }

    private static boolean fields(ObjectNode object, Schema schema) {
        Map<String, Schema> known = schema.properties();
        boolean changed = false;
        for (Iterator<Map.Entry<String, JsonNode>> entries = object.properties().iterator(); entries.hasNext(); ) {
            Map.Entry<String, JsonNode> entry = entries.next();
            Schema field = known.get(entry.getKey());
            if (field != null) {
                JsonNode value = entry.getValue();
                changed |= value(value, field);
                if (isLeftOut(value, field)) {
                    entries.remove();
                    changed = true;
                }
            }
        }
        return changed;
    }

    private static boolean isLeftOut(JsonNode value, Schema field) {
        return value.isNull() ? !field.isNullable() : field.dropsZero() && isZero(value);
    }

    private static boolean entries(JsonNode values, @Nullable Schema schema) {
        boolean changed = false;
        if (schema != null) {
            for (JsonNode value : values) {
                changed |= value(value, schema);
            }
        }
        return changed;
    }

    private static boolean value(JsonNode value, Schema schema) {
        return switch (schema.type()) {
            case OBJECT, MAP -> value instanceof ObjectNode object && apply(object, schema);
            case ARRAY -> value.isArray() && entries(value, schema.items());
            case STRING, INTEGER, NUMBER, BOOLEAN, INT_OR_STRING, QUANTITY, TIME, MICRO_TIME, BYTES, ANY -> false;
        };
    }

    /** Whether Go considers the value empty: false, 0, {@code ""}, a list or map without elements. */
    public static boolean isZero(JsonNode value) {
        return switch (value.getNodeType()) {
            case BOOLEAN -> !value.booleanValue();
            case STRING -> value.textValue().isEmpty();
            case NUMBER -> value.doubleValue() == 0;
            case ARRAY, OBJECT -> value.isEmpty();
            case NULL, MISSING, BINARY, POJO -> false;
        };
    }
}
