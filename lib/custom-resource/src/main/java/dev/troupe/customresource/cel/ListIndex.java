package dev.troupe.customresource.cel;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the elements of a list by their keys. Only lists of type {@code map} have keys. */
public final class ListIndex {
    /** Finds nothing. */
    public static final ListIndex NONE = new ListIndex(List.of(), null);

    private final List<String> keys;
    private final @Nullable JsonNode list;
    private @Nullable Map<String, JsonNode> elements;

    private ListIndex(List<String> keys, @Nullable JsonNode list) {
        this.keys = keys;
        this.list = list;
    }

    public static ListIndex of(JsonNode list, List<String> keys) {
        return new ListIndex(keys, list);
    }

    /** The element with the same keys as this one; null if there is none. */
    public @Nullable JsonNode find(JsonNode element) {
        String key = key(element);
        return key.isEmpty() ? null : elements().get(key);
    }

    private Map<String, JsonNode> elements() {
        if (elements == null) {
            elements = new HashMap<>();
            if (list != null) {
                for (JsonNode element : list) {
                    elements.putIfAbsent(key(element), element);
                }
            }
        }
        return elements;
    }

    /** All keys as one text; empty if one is missing or not scalar. */
    private String key(JsonNode element) {
        if (keys.size() == 1) {
            JsonNode value = element.path(keys.getFirst());
            return value.isValueNode() && !value.isNull() ? value.toString() : "";
        }
        StringBuilder all = new StringBuilder();
        for (String key : keys) {
            JsonNode value = element.path(key);
            if (!value.isValueNode() || value.isNull()) {
                return "";
            }
            all.append(value).append('\0');
        }
        return all.toString();
    }
}
