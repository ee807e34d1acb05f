package dev.troupe.api.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Removes fields from an object that its manager applied the last time and that have no owner any more. A list element
 * or struct is removed as a whole, including fields without an owner; a map or list that becomes empty is removed too,
 * unless it has an owner itself.
 */
final class Pruning {
    private static final ObjectNode NONE = Json.object();

    private Pruning() {}

    /**
     * @param value an object or list that matches {@code schema}; it is changed
     * @param last the set below {@code value} that the manager applied before
     * @param owned the set below {@code value} that currently has owners, including the manager
     */
    static void prune(JsonNode value, Schema schema, JsonNode last, JsonNode owned) {
        switch (OwnershipUnit.of(value, schema)) {
            case FIELDS -> pruneFields((ObjectNode) value, schema, last, owned);
            case ELEMENTS -> pruneElements((ArrayNode) value, schema, last, owned);
            case LEAF -> {}
        }
    }

    private static void pruneFields(ObjectNode object, Schema schema, JsonNode last, JsonNode owned) {
        List<String> removed = new ArrayList<>();
        for (Map.Entry<String, JsonNode> entry : object.properties()) {
            String name = entry.getKey();
            String element = PathElements.field(name);
            boolean struct = schema.type() == Schema.Type.OBJECT;
            if (goes(
                    entry.getValue(),
                    OwnershipUnit.field(schema, name),
                    last.get(element),
                    owned.get(element),
                    struct)) {
                removed.add(name);
            }
        }
        object.remove(removed);
    }

    private static void pruneElements(ArrayNode list, Schema schema, JsonNode last, JsonNode owned) {
        List<JsonNode> kept = new ArrayList<>(list.size());
        for (JsonNode value : list) {
            String element = PathElements.listElement(value, schema);
            if (!goes(value, schema.items(), last.get(element), owned.get(element), false)) {
                kept.add(value);
            }
        }
        list.removeAll();
        list.addAll(kept);
    }

    /** Whether to remove the value as a whole; otherwise the parts to remove have been removed. */
    private static boolean goes(
            JsonNode value, @Nullable Schema schema, @Nullable JsonNode last, @Nullable JsonNode owned, boolean named) {
        if (last == null) {
            return false;
        }
        if (isOwned(last, named) && !isOwned(owned, named)) {
            return true;
        }
        if (schema == null || value.isEmpty()) {
            return false;
        }
        prune(value, schema, last, owned == null ? NONE : owned);
        return value.isContainerNode() && value.isEmpty() && !FieldSets.isMember(owned);
    }

    /**
     * A struct's field counts as owned if anything in it is; list elements and map entries must be owned themselves.
     */
    private static boolean isOwned(@Nullable JsonNode node, boolean named) {
        return FieldSets.isMember(node) || (named && FieldSets.hasChildren(node));
    }
}
