package dev.troupe.customresource.value;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.codec.ValueCount;
import dev.troupe.customresource.schema.Structural;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Adds the default values of a schema. A null that the schema does not allow is replaced by the default, and removed if
 * there is none.
 *
 * <p>The defaults of a list's items multiply with its length. So none are added once they alone exceed the limits of an
 * object, whose write is then refused.
 */
public final class SchemaDefaults {
    private static final int MAX_VALUES = ValueCount.MAX * 5 / 4;
    private static final int MAX_CHARS = 2 * 1024 * 1024;

    private long addedValues;
    private long addedChars;

    private SchemaDefaults() {}

    public static void add(JsonNode value, @Nullable Structural schema) {
        new SchemaDefaults().complete(value, schema);
    }

    private void complete(JsonNode value, @Nullable Structural schema) {
        if (schema == null || isFull()) {
            return;
        }
        if (value instanceof ObjectNode object) {
            fields(object, schema);
        } else if (value instanceof ArrayNode list && schema.items() != null) {
            elements(list, schema.items());
        }
    }

    private void fields(ObjectNode object, Structural schema) {
        for (Iterator<Map.Entry<String, JsonNode>> fields = object.properties().iterator();
                fields.hasNext() && !isFull(); ) {
            Map.Entry<String, JsonNode> field = fields.next();
            Structural known = schema.field(field.getKey());
            if (known == null) {
                continue;
            }
            if (isForbiddenNull(field.getValue(), known)) {
                if (known.defaultValue() == null) {
                    fields.remove();
                    continue;
                }
                field.setValue(copy(known.defaultValue()));
            }
            complete(field.getValue(), known);
        }
        for (Map.Entry<String, Structural> property : schema.defaulted().entrySet()) {
            JsonNode standard = property.getValue().defaultValue();
            if (standard != null && !object.has(property.getKey())) {
                addedChars += property.getKey().length();
                JsonNode value = copy(standard);
                object.set(property.getKey(), value);
                complete(value, property.getValue());
            }
        }
    }

    private void elements(ArrayNode list, Structural schema) {
        for (int i = 0; i < list.size() && !isFull(); i++) {
            JsonNode standard = schema.defaultValue();
            if (standard != null && isForbiddenNull(list.get(i), schema)) {
                list.set(i, copy(standard));
            }
            complete(list.get(i), schema);
        }
    }

    private boolean isFull() {
        return addedValues > MAX_VALUES || addedChars > MAX_CHARS;
    }

    private JsonNode copy(JsonNode standard) {
        count(standard);
        return standard.deepCopy();
    }

    private void count(JsonNode value) {
        addedValues++;
        addedChars += value.isTextual() ? value.textValue().length() : 0;
        value.fieldNames().forEachRemaining(name -> addedChars += name.length());
        value.forEach(this::count);
    }

    /** Only removes the nulls for which there is no default. */
    public static void removeNulls(JsonNode value, @Nullable Structural schema) {
        if (schema == null) {
            return;
        }
        if (value instanceof ObjectNode object) {
            object.properties().removeIf(field -> {
                Structural known = schema.field(field.getKey());
                return known != null && isForbiddenNull(field.getValue(), known) && known.defaultValue() == null;
            });
            object.forEachEntry((name, field) -> removeNulls(field, schema.field(name)));
        } else {
            value.forEach(element -> removeNulls(element, schema.items()));
        }
    }

    private static boolean isForbiddenNull(JsonNode value, Structural schema) {
        return value.isNull() && !schema.isNullable();
    }
}
