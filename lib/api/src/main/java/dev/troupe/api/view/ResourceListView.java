package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.quantity.PodAmounts;
import dev.troupe.api.quantity.Quantity;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Quantities by the name of their resource, such as {@code cpu}. */
public final class ResourceListView {
    private final JsonNode tree;

    ResourceListView(JsonNode tree) {
        this.tree = tree;
    }

    public boolean isEmpty() {
        return tree.isEmpty();
    }

    public boolean has(String resource) {
        return tree.has(resource);
    }

    /** Returns the quantity of a resource, or null if it is absent or invalid. */
    public @Nullable Quantity get(String resource) {
        return Quantity.parseOrNull(Json.text(tree, resource));
    }

    /** Fails as {@link Quantity#parse} does. Only objects that have not passed validation have invalid quantities. */
    public void forEach(BiConsumer<String, Quantity> action) {
        for (Map.Entry<String, JsonNode> entry : tree.properties()) {
            action.accept(entry.getKey(), Quantity.parse(entry.getValue().asText()));
        }
    }

    /** A new sorted map of the valid quantities. */
    public Map<String, Quantity> toMap() {
        return PodAmounts.parse(tree);
    }
}
