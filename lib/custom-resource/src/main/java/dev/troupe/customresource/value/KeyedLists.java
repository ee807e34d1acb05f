package dev.troupe.customresource.value;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.Path;
import dev.troupe.customresource.schema.Structural;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks that the elements of sets, and the keys of lists of type {@code map}, are unique. */
public final class KeyedLists {
    private final List<FieldError> errors = new ArrayList<>();

    private KeyedLists() {}

    public static List<FieldError> check(ObjectNode object, Structural schema) {
        if (!schema.hasKeyedLists()) {
            return List.of();
        }
        KeyedLists walk = new KeyedLists();
        walk.value(object, schema, Path.ROOT);
        return walk.errors;
    }

    private void value(JsonNode value, Structural schema, Path place) {
        if (!schema.hasKeyedLists()) {
            return;
        }
        if (value.isObject()) {
            value.properties().forEach(field -> {
                String name = field.getKey();
                Structural property = schema.properties().get(name);
                if (property != null) {
                    value(field.getValue(), property, place.child(name));
                } else if (schema.additional() != null) {
                    value(field.getValue(), schema.additional(), place.key(name));
                }
            });
        } else if (value.isArray()) {
            switch (schema.listType()) {
                case "set" -> unique(value.valueStream().toList(), place);
                case "map" -> keys(value, schema, place);
                default -> {}
            }
            if (schema.items() != null) {
                for (int i = 0; i < value.size(); i++) {
                    value(value.get(i), schema.items(), place.index(i));
                }
            }
        }
    }

    private void keys(JsonNode list, Structural schema, Path place) {
        List<JsonNode> keys = new ArrayList<>(list.size());
        for (int i = 0; i < list.size(); i++) {
            JsonNode element = list.get(i);
            if (!element.isObject() && !element.isNull()) {
                String detail = "must be an object for an array of list-type map";
                errors.add(FieldError.invalid(place.index(i).field(), GoValues.show(element), detail));
                return;
            }
            ObjectNode key = Json.object();
            for (String name : schema.mapKeys()) {
                if (element.has(name)) {
                    key.set(name, element.get(name));
                }
            }
            keys.add(key);
        }
        unique(keys, place);
    }

    /** Reports each value that occurs again once. */
    private void unique(List<JsonNode> values, Path place) {
        Map<String, Integer> times = HashMap.newHashMap(values.size());
        for (int i = 0; values.size() > 1 && i < values.size(); i++) {
            String shown = GoValues.show(values.get(i));
            if (times.merge(shown, 1, Integer::sum) == 2) {
                errors.add(FieldError.duplicate(place.index(i).field(), shown));
            }
        }
    }
}
