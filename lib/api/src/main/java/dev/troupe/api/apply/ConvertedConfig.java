package dev.troupe.api.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.schema.Schema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds an applied configuration in another version of its kind. Conversion needs whole objects: it would fill the
 * fields that a configuration lacks. So the live object is converted twice, once with the configuration and once without
 * its fields, and what differs is the configuration.
 */
public final class ConvertedConfig {
    private static final List<String> CONVERTED_METADATA = List.of("labels", "annotations");

    private ConvertedConfig() {}

    /**
     * An object without the fields of a configuration.
     *
     * @param object the live object with the configuration merged; it stays unchanged
     * @param schema of the version of both
     */
    public static ObjectNode without(ObjectNode object, ObjectNode config, Schema schema) {
        ObjectNode rest = object.deepCopy();
        for (Map.Entry<String, JsonNode> field : config.properties()) {
            String name = field.getKey();
            if (name.equals("metadata")) {
                ObjectNode metadata = Json.child(rest, name);
                for (String part : CONVERTED_METADATA) {
                    remove(metadata, part, field.getValue().path(part), field(field(schema, name), part));
                }
            } else if (!name.equals("apiVersion") && !name.equals("kind")) {
                remove(rest, name, field.getValue(), field(schema, name));
            }
        }
        return rest;
    }

    private static void remove(ObjectNode object, String name, JsonNode config, @Nullable Schema schema) {
        JsonNode value = object.get(name);
        if (value != null && !config.isMissingNode() && isEmptied(value, config, schema)) {
            object.remove(name);
        }
    }

    /** Removes the parts of a value that the configuration has; returns whether it has all of them. */
    private static boolean isEmptied(JsonNode value, JsonNode config, @Nullable Schema schema) {
        OwnershipUnit unit = OwnershipUnit.of(config, schema);
        if (schema == null || unit == OwnershipUnit.LEAF || unit != OwnershipUnit.of(value, schema)) {
            return true;
        }
        if (unit == OwnershipUnit.FIELDS) {
            for (Map.Entry<String, JsonNode> field : config.properties()) {
                remove((ObjectNode) value, field.getKey(), field.getValue(), field(schema, field.getKey()));
            }
            return value.isEmpty();
        }
        Map<String, JsonNode> wanted = index(config, schema);
        List<JsonNode> kept = new ArrayList<>();
        for (JsonNode element : value) {
            JsonNode own = wanted.get(PathElements.listElement(element, schema));
            if (own == null || !isEmptiedElement(element, own, schema)) {
                kept.add(element);
            }
        }
        ((ArrayNode) value).removeAll().addAll(kept);
        return kept.isEmpty();
    }

    /** As {@link #isEmptied}, but an element with other fields keeps its keys. */
    private static boolean isEmptiedElement(JsonNode element, JsonNode config, Schema list) {
        if (!(element instanceof ObjectNode object) || list.listType() != Schema.ListType.MAP) {
            return true;
        }
        ObjectNode keys = object.deepCopy().retain(list.listMapKeys());
        if (isEmptied(object, config, list.items())) {
            return true;
        }
        object.setAll(keys);
        return object.size() == keys.size();
    }

    /**
     * An object with other values for the zeros and {@code false} of a configuration: conversion may set the same ones
     * where a field is missing, so that only another value shows the field's place.
     *
     * @return the same object if there are none
     */
    public static ObjectNode withoutZeros(ObjectNode object, ObjectNode config, Schema schema) {
        ObjectNode changed = object.deepCopy();
        changeZeros(changed, config, schema);
        return changed.equals(object) ? object : changed;
    }

    private static void changeZeros(JsonNode value, JsonNode config, Schema schema) {
        OwnershipUnit unit = OwnershipUnit.of(config, schema);
        if (unit == OwnershipUnit.LEAF || unit != OwnershipUnit.of(value, schema)) {
            return;
        }
        if (unit == OwnershipUnit.ELEMENTS) {
            Map<String, JsonNode> wanted = index(config, schema);
            Schema items = schema.items();
            for (JsonNode element : value) {
                JsonNode own = wanted.get(PathElements.listElement(element, schema));
                if (own != null && items != null) {
                    changeZeros(element, own, items);
                }
            }
            return;
        }
        ObjectNode object = (ObjectNode) value;
        for (Map.Entry<String, JsonNode> field : config.properties()) {
            JsonNode wanted = field.getValue();
            Schema part = field(schema, field.getKey());
            if (wanted.isBoolean() && !wanted.booleanValue()) {
                object.put(field.getKey(), true);
            } else if (wanted.isNumber() && wanted.doubleValue() == 0) {
                object.put(field.getKey(), 1);
            } else if (part != null && object.has(field.getKey())) {
                changeZeros(object.get(field.getKey()), wanted, part);
            }
        }
    }

    /**
     * The configuration, as far as two converted objects show it. Where a field has kept its place and value, it belongs
     * to the configuration even if the object without it has the same value, which is then a default.
     *
     * @param with the converted object with the configuration
     * @param without the converted object without the configuration's fields
     * @param config the configuration in its own version
     * @param schema of the version of the converted objects
     */
    public static ObjectNode difference(ObjectNode with, ObjectNode without, ObjectNode config, Schema schema) {
        ObjectNode result = Json.object();
        result.set("apiVersion", with.get("apiVersion"));
        result.set("kind", with.get("kind"));
        ObjectNode metadata = config.path("metadata").deepCopy() instanceof ObjectNode own ? own : Json.object();
        for (String part : CONVERTED_METADATA) {
            metadata.remove(part);
            add(
                    metadata,
                    part,
                    with.path("metadata"),
                    without.path("metadata"),
                    config.path("metadata"),
                    field(schema, "metadata"));
        }
        result.set("metadata", metadata);
        for (String name : names(with)) {
            if (!result.has(name)) {
                add(result, name, with, without, config, schema);
            }
        }
        return result;
    }

    private static List<String> names(JsonNode object) {
        return object.properties().stream().map(Map.Entry::getKey).toList();
    }

    private static void add(
            ObjectNode target, String name, JsonNode with, JsonNode without, JsonNode config, @Nullable Schema schema) {
        JsonNode value = with.get(name);
        JsonNode part = value == null ? null : part(value, without.get(name), config.get(name), field(schema, name));
        if (part != null) {
            target.set(name, part);
        }
    }

    /** The part of a value that belongs to the configuration; null for none. */
    private static @Nullable JsonNode part(
            JsonNode with, @Nullable JsonNode without, @Nullable JsonNode config, @Nullable Schema schema) {
        OwnershipUnit unit = OwnershipUnit.of(with, schema);
        boolean isLeaf = schema == null || unit == OwnershipUnit.LEAF || with.isEmpty();
        if (schema == null || isLeaf) {
            return with.equals(without) && !with.equals(config) ? null : with;
        }
        JsonNode part;
        if (unit == OwnershipUnit.FIELDS) {
            ObjectNode fields = Json.object();
            JsonNode none = Json.object();
            for (String name : names(with)) {
                add(fields, name, with, without == null ? none : without, config == null ? none : config, schema);
            }
            part = fields;
        } else {
            part = elements(with, without, config, schema);
        }
        return part.isEmpty() ? null : part;
    }

    private static ArrayNode elements(
            JsonNode with, @Nullable JsonNode without, @Nullable JsonNode config, Schema schema) {
        Map<String, JsonNode> others = index(without, schema);
        Map<String, JsonNode> own = index(config, schema);
        ArrayNode elements = Json.array();
        for (JsonNode element : with) {
            String key = PathElements.listElement(element, schema);
            JsonNode part = part(element, others.get(key), own.get(key), schema.items());
            if (part instanceof ObjectNode object && schema.listType() == Schema.ListType.MAP) {
                object.setAll(((ObjectNode) element).deepCopy().retain(schema.listMapKeys()));
            }
            if (part != null) {
                elements.add(part);
            }
        }
        return elements;
    }

    private static Map<String, JsonNode> index(@Nullable JsonNode list, Schema schema) {
        Map<String, JsonNode> index = new HashMap<>();
        if (list != null && list.isArray()) {
            list.forEach(element -> index.putIfAbsent(PathElements.listElement(element, schema), element));
        }
        return index;
    }

    private static @Nullable Schema field(@Nullable Schema schema, String name) {
        return schema == null ? null : OwnershipUnit.field(schema, name);
    }
}
