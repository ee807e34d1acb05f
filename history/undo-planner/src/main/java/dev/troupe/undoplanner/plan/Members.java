package dev.troupe.undoplanner.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Splits the values that one field has had into members that can change apart from each other: the fields of an object, or the
 * elements of a list that have a name. A missing node stands for an absent value.
 *
 * @param list whether the values are lists
 * @param values the members of each value, by name and in order
 */
record Members(boolean list, List<Map<String, JsonNode>> values) {
    /** Maps whose entries are valid alone, so that an absent one is like an empty one. A probe without its handler is not valid. */
    private static final Set<String> OPEN_MAPS = Set.of(
            "labels", "annotations", "data", "binaryData", "nodeSelector", "limits", "requests", "hard", "matchLabels");

    /** The fields that name the elements of lists, the most telling first. */
    private static final List<List<String>> NAMES = List.of(
            List.of("mountPath"),
            List.of("name"),
            List.of("key", "effect"),
            List.of("port", "protocol"),
            List.of("containerPort", "protocol"),
            List.of("type"));

    /** Empty if the values change only as a whole. */
    static Optional<Members> of(String field, List<JsonNode> values) {
        List<JsonNode> present =
                values.stream().filter(value -> !value.isMissingNode()).toList();
        if (present.stream().allMatch(JsonNode::isObject)) {
            return present.size() == values.size() || OPEN_MAPS.contains(field)
                    ? Optional.of(new Members(
                            false, values.stream().map(Members::fields).toList()))
                    : Optional.empty();
        }
        if (!present.stream().allMatch(JsonNode::isArray)) {
            return Optional.empty();
        }
        if (field.equals("finalizers")) {
            return named(values, JsonNode::asText);
        }
        return NAMES.stream()
                .flatMap(names -> named(values, element -> name(element, names)).stream())
                .findFirst();
    }

    private static Map<String, JsonNode> fields(JsonNode object) {
        Map<String, JsonNode> fields = new LinkedHashMap<>();
        object.properties().forEach(field -> fields.put(field.getKey(), field.getValue()));
        return fields;
    }

    private static String name(JsonNode element, List<String> names) {
        return names.stream().allMatch(name -> element.path(name).isValueNode())
                ? names.stream().map(name -> element.path(name).asText()).collect(Collectors.joining("/"))
                : "";
    }

    private static Optional<Members> named(List<JsonNode> lists, Function<JsonNode, String> naming) {
        List<Map<String, JsonNode>> values = new ArrayList<>();
        for (JsonNode list : lists) {
            Map<String, JsonNode> elements = new LinkedHashMap<>();
            for (JsonNode element : list) {
                String name = naming.apply(element);
                if (name.isEmpty() || elements.put(name, element) != null) {
                    return Optional.empty();
                }
            }
            values.add(elements);
        }
        return Optional.of(new Members(true, values));
    }

    /** The names of all members that any value has. */
    Set<String> names() {
        Set<String> names = new LinkedHashSet<>();
        values.forEach(value -> names.addAll(value.keySet()));
        return names;
    }

    /** The values that one member has had. */
    List<JsonNode> valuesOf(String name) {
        return values.stream()
                .map(value -> value.getOrDefault(name, MissingNode.getInstance()))
                .toList();
    }

    /** As {@code troupe diff} writes it: {@code spec.containers[web].image}. */
    String path(String parent, String name) {
        if (list || name.contains(".") || name.contains("/")) {
            return parent + '[' + name + ']';
        }
        return parent.isEmpty() ? name : parent + '.' + name;
    }

    /** The value with these members. */
    JsonNode join(Map<String, JsonNode> members) {
        return list ? Json.array().addAll(members.values()) : Json.object().setAll(members);
    }
}
