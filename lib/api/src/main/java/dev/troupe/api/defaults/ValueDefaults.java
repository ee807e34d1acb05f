package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.schema.NormalForm;
import dev.troupe.api.schema.Schema;
import java.util.Map;
import java.util.Set;

/**
 * Defaults of types that occur in many kinds: amounts of resources are rounded up to thousandths, and the sources of volumes
 * get the defaults in their schemas.
 *
 * <p>Earlier releases stored objects without them. A value that a write does not change is left alone: otherwise the first
 * write after an upgrade would change a pod template, and start a rollout.
 */
public final class ValueDefaults {
    private static final Set<String> GROUPS = Set.of("", "apps", "batch");

    private ValueDefaults() {}

    /** @param before the stored object; a missing node for a new one */
    public static void apply(KindDefinition kind, Schema schema, JsonNode before, ObjectNode next) {
        if (GROUPS.contains(kind.group())) {
            fields(schema, before, next);
        }
    }

    private static void fields(Schema type, JsonNode before, ObjectNode next) {
        Map<String, Schema> fields = type.properties();
        for (Map.Entry<String, JsonNode> entry : next.properties()) {
            if (entry.getValue().isContainerNode() && !entry.getKey().equals("metadata")) {
                Schema field = fields.get(entry.getKey());
                if (field != null) {
                    value(field, before.path(entry.getKey()), entry.getValue());
                }
            }
        }
        if (type.name().endsWith("VolumeSource") || type.name().endsWith("FileKeySelector")) {
            fields.forEach((name, field) -> {
                JsonNode value = next.has(name) ? null : field.defaultValue();
                boolean wasAbsent = before.isObject() && !before.has(name);
                if (value != null && !wasAbsent && !(field.dropsZero() && NormalForm.isZero(value))) {
                    next.set(name, value);
                }
            });
        }
    }

    private static void value(Schema schema, JsonNode before, JsonNode next) {
        Schema items = schema.items();
        if (items == null) {
            if (next instanceof ObjectNode object) {
                fields(schema, before, object);
            }
        } else if (items.type() == Schema.Type.QUANTITY) {
            round(before, next);
        } else if (items.type() == Schema.Type.OBJECT && next.isArray()) {
            for (int i = 0; i < next.size(); i++) {
                value(items, before.path(i), next.get(i));
            }
        }
    }

    private static void round(JsonNode before, JsonNode amounts) {
        for (Map.Entry<String, JsonNode> entry : amounts.properties()) {
            String text = entry.getValue().asText();
            boolean mayBeFiner = text.endsWith("u") || text.endsWith("n") || text.contains("e-");
            Quantity amount = mayBeFiner ? Quantity.parseOrNull(text) : null;
            if (amount != null && !entry.getValue().equals(before.get(entry.getKey()))) {
                entry.setValue(TextNode.valueOf(amount.roundedToMillis().toString()));
            }
        }
    }
}
