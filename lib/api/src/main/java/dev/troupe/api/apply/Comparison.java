package dev.troupe.api.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.JsonEquality;
import dev.troupe.api.schema.Schema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the tracked fields that differ between two versions of an object. Allocates only for differences, since most of
 * an object is equal.
 */
final class Comparison {
    private final ObjectNode changed = Json.object();
    private final ObjectNode removed = Json.object();
    private final List<String> path = new ArrayList<>();

    private Comparison() {}

    static Comparison of(ObjectNode before, ObjectNode after, Schema schema) {
        Comparison comparison = new Comparison();
        comparison.fields(before, after, schema);
        return comparison;
    }

    /** The fields that were added or changed. */
    ObjectNode changed() {
        return changed;
    }

    /** The fields that were removed. */
    ObjectNode removed() {
        return removed;
    }

    boolean isEmpty() {
        return changed.isEmpty() && removed.isEmpty();
    }

    private void compare(JsonNode before, JsonNode after, @Nullable Schema schema) {
        OwnershipUnit shape = OwnershipUnit.of(after, schema);
        if (schema == null || shape == OwnershipUnit.LEAF || shape != OwnershipUnit.of(before, schema)) {
            if (!JsonEquality.same(before, after)) {
                if (before.isContainerNode() && !after.isContainerNode()) {
                    FieldSets.insert(removed, path, FieldsOf.part(before, schema));
                }
                FieldSets.insert(changed, path, FieldsOf.part(after, schema));
            }
        } else if (shape == OwnershipUnit.FIELDS) {
            fields((ObjectNode) before, (ObjectNode) after, schema);
        } else {
            elements(before, after, schema);
        }
    }

    private void fields(ObjectNode before, ObjectNode after, Schema schema) {
        for (Map.Entry<String, JsonNode> entry : after.properties()) {
            String name = entry.getKey();
            JsonNode value = entry.getValue();
            if (!value.isNull() && !OwnershipUnit.isUntracked(path, name)) {
                JsonNode old = before.get(name);
                if (value.isValueNode() && value.equals(old)) {
                    continue;
                }
                path.add(PathElements.field(name));
                added(isAbsent(old) ? null : old, value, OwnershipUnit.field(schema, name));
                path.removeLast();
            }
        }
        for (Map.Entry<String, JsonNode> entry : before.properties()) {
            String name = entry.getKey();
            JsonNode value = entry.getValue();
            if (!value.isNull() && isAbsent(after.get(name)) && !OwnershipUnit.isUntracked(path, name)) {
                gone(PathElements.field(name), value, OwnershipUnit.field(schema, name));
            }
        }
    }

    private void elements(JsonNode before, JsonNode after, Schema schema) {
        if (JsonEquality.same(before, after)) {
            return;
        }
        Map<String, JsonNode> old = HashMap.newHashMap(before.size());
        for (JsonNode value : before) {
            old.putIfAbsent(PathElements.listElement(value, schema), value);
        }
        Set<String> seen = HashSet.newHashSet(after.size());
        for (JsonNode value : after) {
            String element = PathElements.listElement(value, schema);
            if (seen.add(element)) {
                path.add(element);
                added(old.remove(element), value, schema.items());
                path.removeLast();
            }
        }
        old.forEach((element, value) -> gone(element, value, schema.items()));
    }

    private void added(@Nullable JsonNode old, JsonNode value, @Nullable Schema schema) {
        if (old == null && isRootStruct(value, schema)) {
            compare(Json.object(), value, schema);
        } else if (old == null) {
            FieldSets.insert(changed, path, FieldsOf.part(value, schema));
        } else {
            compare(old, value, schema);
        }
    }

    private void gone(String element, JsonNode value, @Nullable Schema schema) {
        path.add(element);
        FieldSets.insert(removed, path, FieldsOf.part(value, schema));
        path.removeLast();
    }

    /** Metadata, spec and status exist in every object, even if empty, so filling one does not create it. */
    private boolean isRootStruct(JsonNode value, @Nullable Schema schema) {
        return path.size() == 1
                && value.isObject()
                && !value.isEmpty()
                && schema != null
                && schema.type() == Schema.Type.OBJECT;
    }

    private static boolean isAbsent(@Nullable JsonNode value) {
        return value == null || value.isNull();
    }
}
