package dev.troupe.api.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Computes the set of fields in an object or a part of it. */
final class FieldsOf {
    private final List<String> path = new ArrayList<>();
    private final boolean applied;

    private FieldsOf(boolean applied) {
        this.applied = applied;
    }

    /** All tracked fields of a new object: leaves, list elements, and the maps and structs that contain them. */
    static ObjectNode created(ObjectNode object, Schema schema) {
        return new FieldsOf(false).fields(object, schema, true);
    }

    /** The tracked fields in a configuration: leaves and list elements, without their parents. */
    static ObjectNode applied(ObjectNode config, Schema schema) {
        return new FieldsOf(true).fields(config, schema, true);
    }

    /** The fields of a part that was added to an object or removed from it, as the node for the end of its path. */
    static ObjectNode part(JsonNode value, @Nullable Schema schema) {
        FieldsOf walk = new FieldsOf(false);
        // Untracked names exist only at the root, which the depth identifies.
        walk.path.add("");
        return walk.node(value, schema, false);
    }

    /**
     * @param implied whether the field exists in every object of the kind, so it needs no owner: the root, its structs
     *     (metadata, spec, status), and their required fields
     */
    private ObjectNode node(JsonNode value, @Nullable Schema schema, boolean implied) {
        OwnershipUnit shape = OwnershipUnit.of(value, schema);
        if (shape == OwnershipUnit.LEAF || schema == null || value.isEmpty()) {
            return Json.object();
        }
        ObjectNode node = shape == OwnershipUnit.FIELDS
                ? fields((ObjectNode) value, schema, implied && schema.type() == Schema.Type.OBJECT)
                : elements(value, schema);
        if (!applied && !implied && !node.isEmpty()) {
            node.putObject(FieldSets.SELF);
        }
        return node;
    }

    private ObjectNode fields(ObjectNode object, Schema schema, boolean implied) {
        ObjectNode set = Json.object();
        for (Map.Entry<String, JsonNode> entry : object.properties()) {
            String name = entry.getKey();
            JsonNode value = entry.getValue();
            if ((value.isNull() && !applied) || OwnershipUnit.isUntracked(path, name)) {
                continue;
            }
            boolean root = path.isEmpty();
            String element = PathElements.field(name);
            path.add(element);
            Schema field = OwnershipUnit.field(schema, name);
            boolean struct = field != null && field.type() == Schema.Type.OBJECT;
            boolean given = implied && ((root && struct) || schema.required().contains(name));
            ObjectNode node = node(value, field, given);
            path.removeLast();
            if (applied && !node.isEmpty() && !schema.properties().containsKey(name)) {
                node.putObject(FieldSets.SELF);
            }
            boolean onlyUntracked = root && node.isEmpty() && name.equals("metadata");
            if (!onlyUntracked) {
                set.set(element, node);
            }
        }
        return set;
    }

    private ObjectNode elements(JsonNode list, Schema schema) {
        ObjectNode set = Json.object();
        for (JsonNode value : list) {
            String element = PathElements.listElement(value, schema);
            path.add(element);
            ObjectNode node = node(value, schema.items(), false);
            path.removeLast();
            if (applied && !node.isEmpty()) {
                node.putObject(FieldSets.SELF);
            }
            set.set(element, node);
        }
        return set;
    }
}
