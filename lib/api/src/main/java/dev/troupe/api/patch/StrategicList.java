package dev.troupe.api.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.schema.Schema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies a strategic merge patch to lists: merges objects with the same merge key, and other values as sets. Elements
 * in the patch are sorted in its order (or that of {@code $setElementOrder}); the others keep their order and position
 * between them.
 */
final class StrategicList {
    private final Schema schema;
    private final @Nullable String mergeKey;

    /** The elements by key: first those of the original list in its order, then new ones in the patch's order. */
    private final Map<JsonNode, JsonNode> elements = new LinkedHashMap<>();

    /** Further objects with the key of an earlier one. A patch changes only the first, but moves and deletes all. */
    private final Map<JsonNode, List<JsonNode>> repeated = new HashMap<>();

    /** The number of elements without a key, which no patch can refer to; they keep their positions. */
    private int anonymous;

    private StrategicList(Schema schema, @Nullable String mergeKey) {
        this.schema = schema;
        this.mergeKey = mergeKey;
    }

    /**
     * The merged list.
     *
     * @param order the order from {@code $setElementOrder}, null for the patch's
     * @param schema the list's
     */
    static ArrayNode merge(ArrayNode original, ArrayNode patch, @Nullable ArrayNode order, Schema schema) {
        boolean objects = areObjects(original, patch);
        if (objects && schema.patchMergeKey() == null) {
            throw ApiException.badRequest("cannot merge lists without merge key for type struct");
        }
        StrategicList list = new StrategicList(schema, objects ? schema.patchMergeKey() : null);
        if (order != null) {
            list.checkOrder(patch, order);
        }
        return list.merge(original, patch, order);
    }

    /** The list without the values in {@code deletions}. */
    static ArrayNode without(ArrayNode list, JsonNode deletions) {
        Set<JsonNode> deleted = new HashSet<>();
        deletions.forEach(value -> deleted.add(comparable(value)));
        ArrayNode rest = Json.array();
        for (JsonNode value : list) {
            if (!deleted.contains(comparable(value))) {
                rest.add(value);
            }
        }
        return rest;
    }

    private ArrayNode merge(ArrayNode original, ArrayNode patch, @Nullable ArrayNode order) {
        boolean replaced = isReplaced(patch);
        if (!replaced) {
            original.forEach(this::addOriginal);
        }
        int deleted = deleteMarked(patch);
        List<JsonNode> serverOrder = new ArrayList<>(elements.keySet());
        Set<JsonNode> patched =
                replaced || original.isEmpty() ? addUnmarked(patch, replaced || order != null) : mergeUnmarked(patch);
        if (order != null) {
            // As in Kubernetes, new elements that take the places of deleted ones follow those that the order omits.
            elements.keySet().stream()
                    .skip(serverOrder.size())
                    .limit(deleted)
                    .toList()
                    .forEach(serverOrder::add);
            // Elements in the client's order count as patched, even if the patch does not change them.
            patched = new LinkedHashSet<>();
            for (JsonNode element : order) {
                JsonNode key = keyOf(element);
                if (elements.containsKey(key)) {
                    patched.add(key);
                }
            }
        }
        return inOrder(serverOrder, patched);
    }

    private void addOriginal(JsonNode element) {
        JsonNode key = mergeKey == null ? element : element.get(mergeKey);
        add(key == null ? anonymousKey() : comparable(key), element);
    }

    private void add(JsonNode key, JsonNode element) {
        if (elements.putIfAbsent(key, element) != null && mergeKey != null) {
            repeated.computeIfAbsent(key, first -> new ArrayList<>()).add(element);
        }
    }

    private JsonNode anonymousKey() {
        anonymous++;
        return Json.array().add(anonymous);
    }

    private boolean isReplaced(ArrayNode patch) {
        for (JsonNode element : patch) {
            if (element instanceof ObjectNode object && PatchDirective.of(object) == PatchDirective.REPLACE) {
                return true;
            }
        }
        return false;
    }

    /** Returns the number of deleted elements. */
    private int deleteMarked(ArrayNode patch) {
        int deleted = 0;
        for (JsonNode element : patch) {
            if (element instanceof ObjectNode object) {
                PatchDirective directive = PatchDirective.of(object);
                if (directive == PatchDirective.MERGE) {
                    throw ApiException.badRequest("merging lists cannot yet be specified in the patch");
                }
                if (directive == PatchDirective.DELETE && elements.remove(keyOf(element)) != null) {
                    List<JsonNode> further = repeated.remove(keyOf(element));
                    deleted += 1 + (further == null ? 0 : further.size());
                }
            }
        }
        return deleted;
    }

    /**
     * As {@link #mergeUnmarked}, for a new list. It keeps all objects with the same key, such as a port for TCP and UDP.
     *
     * @param sorted whether these follow each other
     */
    private Set<JsonNode> addUnmarked(ArrayNode patch, boolean sorted) {
        if (mergeKey == null) {
            return mergeUnmarked(patch);
        }
        Set<JsonNode> keys = new LinkedHashSet<>();
        for (JsonNode element : patch) {
            if (element instanceof ObjectNode object && PatchDirective.of(object) == null) {
                JsonNode key = keys.contains(keyOf(element)) && !sorted ? anonymousKey() : keyOf(element);
                add(key, StrategicMerge.merge(Json.object(), object, schema.items()));
                keys.add(key);
            }
        }
        return keys;
    }

    /** Merges the elements without a directive and returns their keys. */
    private Set<JsonNode> mergeUnmarked(ArrayNode patch) {
        Set<JsonNode> keys = new LinkedHashSet<>();
        for (JsonNode element : patch) {
            if (element instanceof ObjectNode object) {
                if (PatchDirective.of(object) == null) {
                    JsonNode key = keyOf(element);
                    ObjectNode into = elements.get(key) instanceof ObjectNode known ? known : Json.object();
                    elements.put(key, StrategicMerge.merge(into, object, schema.items()));
                    keys.add(key);
                }
            } else {
                elements.putIfAbsent(comparable(element), element);
                keys.add(comparable(element));
            }
        }
        return keys;
    }

    /** The patched elements in their order; each other element stays before the element that it preceded. */
    private ArrayNode inOrder(List<JsonNode> serverOrder, Set<JsonNode> patched) {
        Map<JsonNode, Integer> places = new HashMap<>();
        serverOrder.forEach(key -> places.put(key, places.size()));
        List<JsonNode> others =
                serverOrder.stream().filter(key -> !patched.contains(key)).toList();
        ArrayNode result = Json.array();
        int next = 0;
        for (JsonNode key : patched) {
            int place = places.getOrDefault(key, -1);
            while (next < others.size() && places.getOrDefault(others.get(next), -1) < place) {
                addTo(result, others.get(next));
                next++;
            }
            addTo(result, key);
        }
        others.subList(next, others.size()).forEach(key -> addTo(result, key));
        return result;
    }

    private void addTo(ArrayNode result, JsonNode key) {
        result.add(elements.get(key)).addAll(repeated.getOrDefault(key, List.of()));
    }

    /** The order must contain all elements that the patch changes, in the same sequence. */
    private void checkOrder(ArrayNode patch, ArrayNode order) {
        int next = 0;
        for (JsonNode element : patch) {
            if (element instanceof ObjectNode object && PatchDirective.of(object) != null) {
                continue;
            }
            JsonNode key = keyOf(element);
            while (next < order.size() && !keyOf(order.get(next)).equals(key)) {
                next++;
            }
            if (next == order.size()) {
                throw ApiException.badRequest("The order in patch list:\n" + PatchDirective.show(patch)
                        + "\n doesn't match $setElementOrder list:\n" + PatchDirective.show(order) + "\n");
            }
        }
    }

    private JsonNode keyOf(JsonNode element) {
        if (mergeKey == null) {
            return comparable(element);
        }
        JsonNode key = element.get(mergeKey);
        if (key == null) {
            throw PatchDirective.noMergeKey(element, mergeKey);
        }
        return comparable(key);
    }

    /** Jackson distinguishes int and long; as keys they are the same number. */
    private static JsonNode comparable(JsonNode value) {
        return value.isNumber() ? DecimalNode.valueOf(value.decimalValue().stripTrailingZeros()) : value;
    }

    private static boolean areObjects(ArrayNode original, ArrayNode patch) {
        @Nullable JsonNode first = null;
        for (ArrayNode list : List.of(original, patch)) {
            for (JsonNode element : list) {
                if (element.isArray()) {
                    throw Unprocessable.refusal("lists of lists are not supported");
                }
                if (first != null && first.getNodeType() != element.getNodeType()) {
                    throw ApiException.badRequest("list element types are not identical: ["
                            + PatchDirective.show(original) + " " + PatchDirective.show(patch) + "]");
                }
                first = element;
            }
        }
        return first != null && first.isObject();
    }
}
