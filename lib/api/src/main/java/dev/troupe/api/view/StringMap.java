package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A JSON object with strings as values, such as labels, as a read-only map. It copies nothing. */
final class StringMap extends AbstractMap<String, String> {
    private final JsonNode tree;

    StringMap(JsonNode tree) {
        this.tree = tree;
    }

    @Override
    public @Nullable String get(Object key) {
        JsonNode value = key instanceof String name ? tree.get(name) : null;
        return value == null ? null : value.asText();
    }

    @Override
    public boolean containsKey(Object key) {
        return key instanceof String name && tree.has(name);
    }

    @Override
    public Set<Entry<String, String>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return tree.properties().size();
            }

            @Override
            public Iterator<Entry<String, String>> iterator() {
                return new Entries(tree.properties().iterator());
            }
        };
    }

    private record Entries(Iterator<Entry<String, JsonNode>> fields) implements Iterator<Entry<String, String>> {
        @Override
        public boolean hasNext() {
            return fields.hasNext();
        }

        @Override
        public Entry<String, String> next() {
            Entry<String, JsonNode> field = fields.next();
            return Map.entry(field.getKey(), field.getValue().asText());
        }
    }
}
