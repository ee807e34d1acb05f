package dev.troupe.customresource.schema;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.Path;
import dev.troupe.customresource.Problems;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Rules for {@code x-kubernetes-list-type}, {@code x-kubernetes-list-map-keys} and {@code x-kubernetes-map-type}. */
final class ListTypeRules {
    private static final String LIST_TYPE = "x-kubernetes-list-type";
    private static final String MAP_KEYS = "x-kubernetes-list-map-keys";
    private static final String MAP_TYPE = "x-kubernetes-map-type";

    private final Problems problems;

    ListTypeRules(Problems problems) {
        this.problems = problems;
    }

    void check(JsonNode schema, Path place) {
        String type = Json.text(schema, "type");
        String mapType = Json.text(schema, MAP_TYPE);
        if (schema.hasNonNull(MAP_TYPE)) {
            requireType(type, "object", MAP_TYPE, place);
            oneOf(mapType, List.of("atomic", "granular"), place.child(MAP_TYPE));
        }
        String listType = Json.text(schema, LIST_TYPE);
        if (schema.hasNonNull(LIST_TYPE)) {
            requireType(type, "array", LIST_TYPE, place);
            if (type.equals("array") && listType.equals("set")) {
                setItems(schema.path("items"), place.child("items"));
            }
            oneOf(listType, List.of("atomic", "set", "map"), place.child(LIST_TYPE));
        }
        String needsMap = "must be map if x-kubernetes-list-map-keys is non-empty";
        if (!schema.path(MAP_KEYS).isEmpty() && !listType.equals("map")) {
            if (listType.isEmpty()) {
                problems.required(place.child(LIST_TYPE), needsMap);
            } else {
                problems.invalid(place.child(LIST_TYPE), listType, needsMap);
            }
        }
        if (listType.equals("map")) {
            mapItems(schema, place);
        }
        JsonNode items = schema.path("items");
        if ((listType.equals("map") || listType.equals("set"))
                && items.path("nullable").asBoolean()) {
            problems.forbidden(
                    place.child("items").child("nullable"),
                    "cannot be nullable when x-kubernetes-list-type is " + listType);
        }
        if (listType.equals("map") && items.isObject()) {
            keyFields(schema, items, place.child("items").child("properties"));
        }
    }

    private void requireType(String type, String wanted, String keyword, Path place) {
        String detail = "must be " + wanted + " if " + keyword + " is specified";
        if (type.isEmpty()) {
            problems.required(place.child("type"), detail);
        } else if (!type.equals(wanted)) {
            problems.invalid(place.child("type"), type, detail);
        }
    }

    private void oneOf(String value, List<String> supported, Path place) {
        if (!supported.contains(value)) {
            problems.notSupported(place, value, supported);
        }
    }

    private void setItems(JsonNode items, Path place) {
        String detail = "must be atomic as item of a list with x-kubernetes-list-type=set";
        String type = Json.text(items, "type");
        String listType = Json.text(items, LIST_TYPE);
        if (type.equals("array") && !listType.isEmpty() && !listType.equals("atomic")) {
            problems.invalid(place.child(LIST_TYPE), listType, detail);
        }
        if (type.equals("object") && !Json.text(items, MAP_TYPE).equals("atomic")) {
            problems.invalid(place.child(MAP_TYPE), items.path(LIST_TYPE), detail);
        }
    }

    private void mapItems(JsonNode schema, Path place) {
        JsonNode keys = schema.path(MAP_KEYS);
        if (keys.isEmpty()) {
            problems.required(place.child(MAP_KEYS), "must not be empty if x-kubernetes-list-type is map");
        }
        JsonNode items = schema.path("items");
        if (!items.isObject()) {
            problems.required(place.child("items"), "must have a schema if x-kubernetes-list-type is map");
            return;
        }
        String type = Json.text(items, "type");
        if (!type.equals("object")) {
            problems.invalid(
                    place.child("items").child("type"),
                    type,
                    "must be object if parent array's x-kubernetes-list-type is map");
            return;
        }
        Set<String> seen = new HashSet<>();
        for (String key : Json.texts(keys)) {
            JsonNode field = items.path("properties").path(key);
            String fieldType = Json.text(field, "type");
            if (field.isMissingNode()) {
                problems.invalid(place.child(MAP_KEYS), keys, "entries must all be names of item properties");
            } else if (fieldType.equals("array") || fieldType.equals("object")) {
                problems.invalid(
                        place.child("items").child("properties").key(key).child("type"),
                        type,
                        "must be a scalar type if parent array's x-kubernetes-list-type is map");
            }
            if (!seen.add(key)) {
                problems.invalid(place.child(MAP_KEYS), keys, "must not contain duplicate entries");
            }
        }
    }

    private void keyFields(JsonNode schema, JsonNode items, Path properties) {
        List<String> required = Json.texts(items.path("required"));
        for (String key : Json.texts(schema.path(MAP_KEYS))) {
            JsonNode field = items.path("properties").path(key);
            if (field.isMissingNode()) {
                continue;
            }
            Path place = properties.key(key);
            if (!required.contains(key) && !field.hasNonNull("default")) {
                problems.required(
                        place.child("default"),
                        "this property is in x-kubernetes-list-map-keys, so it must have a default or be a required"
                                + " property");
            }
            if (field.path("nullable").asBoolean()) {
                problems.forbidden(
                        place.child("nullable"),
                        "this property is in x-kubernetes-list-map-keys, so it cannot be nullable");
            }
        }
    }
}
