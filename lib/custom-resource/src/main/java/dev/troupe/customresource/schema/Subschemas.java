package dev.troupe.customresource.schema;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/** Finds the schemas inside a schema. */
public final class Subschemas {
    private Subschemas() {}

    /** A schema and all inside it. Without recursion, because streams inside streams need a large stack. */
    public static List<JsonNode> all(JsonNode schema) {
        List<JsonNode> found = new ArrayList<>();
        Deque<JsonNode> open = new ArrayDeque<>(List.of(schema));
        while (!open.isEmpty()) {
            JsonNode next = open.pop();
            found.add(next);
            directlyIn(next).toList().reversed().forEach(open::push);
        }
        return found;
    }

    private static Stream<JsonNode> directlyIn(JsonNode schema) {
        Stream<JsonNode> single = Stream.of(
                        schema.path("items"), schema.path("additionalProperties"), schema.path("not"))
                .filter(JsonNode::isObject);
        Stream<JsonNode> listed = Stream.of("allOf", "anyOf", "oneOf")
                .flatMap(junctor -> schema.path(junctor).valueStream());
        Stream<JsonNode> properties = schema.path("properties").valueStream();
        return Stream.of(single, listed, properties).flatMap(part -> part);
    }
}
