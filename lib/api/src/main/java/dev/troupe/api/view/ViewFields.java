package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Timestamps;
import dev.troupe.api.select.LabelSelector;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Converts the values in a tree to the types of the views. */
final class ViewFields {
    private ViewFields() {}

    static <T> List<T> list(JsonNode items, Function<JsonNode, T> view) {
        if (items.isEmpty()) {
            return List.of();
        }
        List<T> views = new ArrayList<>(items.size());
        for (JsonNode item : items) {
            views.add(view.apply(item));
        }
        return views;
    }

    static Map<String, String> strings(JsonNode map) {
        return map.isEmpty() ? Map.of() : new StringMap(map);
    }

    static @Nullable Instant time(JsonNode value) {
        return Timestamps.parse(value.asText(""));
    }

    static @Nullable LabelSelector selector(JsonNode selector) {
        return selector.isObject() ? LabelSelector.of(selector) : null;
    }

    static ObjectNode copyObject(JsonNode value) {
        return value instanceof ObjectNode object ? object.deepCopy() : Json.object();
    }

    static ArrayNode copyList(JsonNode value) {
        return value instanceof ArrayNode list ? list.deepCopy() : Json.array();
    }
}
