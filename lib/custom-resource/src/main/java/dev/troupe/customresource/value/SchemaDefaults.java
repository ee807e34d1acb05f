package dev.troupe.customresource.value;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.codec.ValueCount;
import dev.troupe.customresource.schema.Structural;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Adds the default values of a schema. A null that the schema does not allow is replaced by the default, and removed if
 * there is none.
 *
 * <p>The defaults of a list's items multiply with its length, and could fill the heap. So a trial counts them first.
 */
public final class SchemaDefaults {
    private static final int MAX_CHARS = 2 * 1024 * 1024;

    /** A trial changes nothing. */
    private final boolean isTrial;

    private long addedValues;
    private long addedChars;

    private SchemaDefaults(boolean isTrial) {
        this.isTrial = isTrial;
    }

    /** Adds all defaults, or none if they do not {@link #fit}. */
    public static void add(JsonNode value, @Nullable Structural schema) {
        if (fit(value, schema)) {
            new SchemaDefaults(/* isTrial= */ false).complete(value, schema);
        }
    }

    /** Whether the defaults that the value lacks are no larger than a whole object may be. */
    public static boolean fit(JsonNode value, @Nullable Structural schema) {
        SchemaDefaults trial = new SchemaDefaults(/* isTrial= */ true);
        trial.complete(value, schema);
        return !trial.isFull();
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
        for (Iterator<Map.Entry<String, JsonNode>> fields = object.properties().iterator(); fields.hasNext(); ) {
            Map.Entry<String, JsonNode> field = fields.next();
            Structural known = schema.field(field.getKey());
            if (known == null) {
                continue;
            }
            if (!isForbiddenNull(field.getValue(), known)) {
                complete(field.getValue(), known);
            } else if (known.defaultValue() != null) {
                insert(known.defaultValue(), known, field::setValue);
            } else if (!isTrial) {
                fields.remove();
            }
        }
        for (Map.Entry<String, Structural> property : schema.defaulted().entrySet()) {
            JsonNode standard = property.getValue().defaultValue();
            if (standard != null && !object.has(property.getKey())) {
                addedChars += property.getKey().length();
                insert(standard, property.getValue(), value -> object.set(property.getKey(), value));
            }
        }
    }

    private void elements(ArrayNode list, Structural schema) {
        JsonNode standard = schema.defaultValue();
        for (int i = 0; i < list.size(); i++) {
            int index = i;
            if (standard != null && isForbiddenNull(list.get(i), schema)) {
                insert(standard, schema, value -> list.set(index, value));
            } else {
                complete(list.get(i), schema);
            }
        }
    }

    private void insert(JsonNode standard, Structural schema, Consumer<JsonNode> place) {
        if (!isTrial) {
            JsonNode value = standard.deepCopy();
            place.accept(value);
            complete(value, schema);
        } else if (!isFull()) {
            count(standard);
            complete(standard, schema);
        }
    }

    private boolean isFull() {
        return addedValues > ValueCount.MAX || addedChars > MAX_CHARS;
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
