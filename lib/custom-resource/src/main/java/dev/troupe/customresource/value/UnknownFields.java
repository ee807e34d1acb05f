package dev.troupe.customresource.value;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.MessageBudget;
import dev.troupe.api.schema.Schema;
import dev.troupe.api.validation.common.Path;
import dev.troupe.customresource.CustomSchema;
import dev.troupe.customresource.schema.Structural;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Removes the fields that a schema does not have. */
public final class UnknownFields {
    private final List<String> removed = new ArrayList<>();
    private final MessageBudget budget = new MessageBudget();

    private UnknownFields() {}

    /** Returns the paths of the removed fields, sorted. */
    public static List<String> remove(ObjectNode object, Structural schema) {
        UnknownFields walk = new UnknownFields();
        walk.fields(object, schema, Path.ROOT, schema.preservesUnknown());
        walk.removed.sort(null);
        return walk.removed;
    }

    /** As {@link #remove}, for a part of an object. */
    public static List<String> removeFrom(JsonNode value, Structural schema) {
        UnknownFields walk = new UnknownFields();
        walk.value(value, schema, Path.ROOT.child("default"), false);
        return walk.removed;
    }

    private void value(JsonNode value, @Nullable Structural schema, Path place, boolean inherited) {
        boolean keeps = inherited || schema != null && schema.preservesUnknown();
        if (value instanceof ObjectNode object) {
            fields(object, schema, place, keeps);
        } else if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                // Elements keep unknown fields if their list does; the fields of an object do not.
                value(value.get(i), schema == null ? null : schema.items(), place.index(i), keeps);
            }
        }
    }

    private void fields(ObjectNode object, @Nullable Structural schema, Path place, boolean keeps) {
        boolean resource = place == Path.ROOT || schema != null && schema.isEmbedded();
        for (Iterator<Map.Entry<String, JsonNode>> fields = object.properties().iterator(); fields.hasNext(); ) {
            Map.Entry<String, JsonNode> field = fields.next();
            String name = field.getKey();
            if (resource && isMeta(name)) {
                if (place != Path.ROOT && name.equals("metadata")) {
                    metadata(field.getValue(), CustomSchema.metadata(), place.child(name));
                }
            } else if (schema != null && (schema.properties().containsKey(name) || schema.hasAdditional())) {
                value(field.getValue(), schema.field(name), place.child(name), false);
            } else if (!keeps) {
                report(place.child(name));
                fields.remove();
            }
        }
    }

    /** Removes the fields that the type of metadata does not have. */
    private void metadata(JsonNode value, @Nullable Schema schema, Path place) {
        if (schema == null) {
            return;
        }
        if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                metadata(value.get(i), schema.items(), place.index(i));
            }
        } else if (value instanceof ObjectNode object && schema.type() == Schema.Type.OBJECT) {
            object.properties().removeIf(field -> {
                Schema known = schema.properties().get(field.getKey());
                if (known == null) {
                    report(place.child(field.getKey()));
                } else {
                    metadata(field.getValue(), known, place.child(field.getKey()));
                }
                return known == null;
            });
        }
    }

    private void report(Path field) {
        if (!budget.isSpent()) {
            String path = field.toString();
            budget.take(path.length());
            removed.add(path);
        }
    }

    public static boolean isMeta(String field) {
        return field.equals("apiVersion") || field.equals("kind") || field.equals("metadata");
    }
}
