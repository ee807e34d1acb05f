package dev.troupe.protocol.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.JsonEquality;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A field that differs between two versions of an object.
 *
 * @param path the field: {@code spec.containers[web].image}
 * @param before its value in the first version, null if it is absent there
 * @param after its value in the second version, null if it is absent there
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FieldChange(
        String path, @Nullable JsonNode before, @Nullable JsonNode after) {

    /** Fields that change with every write, or repeat others. */
    private static final Set<String> BOOKKEEPING = Set.of(
            "metadata.managedFields",
            "metadata.resourceVersion",
            "metadata.generation",
            "metadata.annotations[kubectl.kubernetes.io/last-applied-configuration]");

    /** The fields that identify the elements of lists, the most telling first. */
    private static final List<String> NAMES = List.of("name", "type", "key");

    /** All differences, in the order of the fields. */
    public static List<FieldChange> between(JsonNode before, JsonNode after) {
        List<FieldChange> changes = new ArrayList<>();
        collect("", before, after, changes);
        return changes;
    }

    /** The same change without its values. */
    public FieldChange hidden(String text) {
        JsonNode shown = Json.mapper().getNodeFactory().textNode(text);
        return new FieldChange(path, before == null ? null : shown, after == null ? null : shown);
    }

    private static void collect(
            String path, @Nullable JsonNode before, @Nullable JsonNode after, List<FieldChange> into) {
        if (BOOKKEEPING.contains(path) || JsonEquality.same(before, after)) {
            return;
        }
        if (before instanceof ObjectNode && after instanceof ObjectNode) {
            Set<String> names = new LinkedHashSet<>();
            before.fieldNames().forEachRemaining(names::add);
            after.fieldNames().forEachRemaining(names::add);
            names.forEach(name -> collect(child(path, name), before.get(name), after.get(name), into));
            return;
        }
        if (before instanceof ArrayNode left && after instanceof ArrayNode right) {
            String name = identifier(left, right);
            if (!name.isEmpty()) {
                Map<String, JsonNode> old = byName(left, name);
                Map<String, JsonNode> current = byName(right, name);
                Set<String> elements = new LinkedHashSet<>(old.keySet());
                elements.addAll(current.keySet());
                elements.forEach(each -> collect(path + '[' + each + ']', old.get(each), current.get(each), into));
                return;
            }
        }
        into.add(new FieldChange(path, before, after));
    }

    public static String child(String path, String name) {
        if (name.indexOf('.') >= 0 || name.indexOf('/') >= 0) {
            return path + '[' + name + ']';
        }
        return path.isEmpty() ? name : path + '.' + name;
    }

    /** The field that identifies the elements of both lists; empty if there is none, so that they differ as a whole. */
    private static String identifier(ArrayNode left, ArrayNode right) {
        for (String name : NAMES) {
            if (identifies(left, name) && identifies(right, name)) {
                return name;
            }
        }
        return "";
    }

    private static boolean identifies(ArrayNode list, String name) {
        Collection<String> seen = new HashSet<>();
        for (JsonNode element : list) {
            if (!element.path(name).isTextual() || !seen.add(element.path(name).asText())) {
                return false;
            }
        }
        return true;
    }

    private static Map<String, JsonNode> byName(ArrayNode list, String name) {
        Map<String, JsonNode> elements = new LinkedHashMap<>();
        list.forEach(element -> elements.put(element.path(name).asText(), element));
        return elements;
    }
}
