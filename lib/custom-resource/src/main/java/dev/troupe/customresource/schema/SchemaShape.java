package dev.troupe.customresource.schema;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.validation.common.Path;
import dev.troupe.customresource.Problems;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks the JSON types inside a schema. Kubernetes refuses wrong ones when it decodes a definition. The decoder of
 * {@code api} does not see those below {@code items} and {@code additionalProperties}, which may have several types.
 */
public final class SchemaShape {
    private static final Set<String> TEXTS = Set.of(
            "$ref",
            "$schema",
            "description",
            "format",
            "id",
            "pattern",
            "title",
            "type",
            "x-kubernetes-list-type",
            "x-kubernetes-map-type");
    private static final Set<String> INTEGERS =
            Set.of("maxItems", "maxLength", "maxProperties", "minItems", "minLength", "minProperties");
    private static final Set<String> NUMBERS = Set.of("maximum", "minimum", "multipleOf");
    private static final Set<String> BOOLEANS = Set.of(
            "exclusiveMaximum",
            "exclusiveMinimum",
            "nullable",
            "uniqueItems",
            "x-kubernetes-embedded-resource",
            "x-kubernetes-int-or-string",
            "x-kubernetes-preserve-unknown-fields");
    private static final Set<String> LISTS_OF_TEXTS = Set.of("required", "x-kubernetes-list-map-keys");
    private static final Set<String> LISTS_OF_SCHEMAS = Set.of("allOf", "anyOf", "oneOf");
    private static final Set<String> MAPS_OF_SCHEMAS = Set.of("definitions", "patternProperties", "properties");
    private static final Set<String> SCHEMA_OR_OTHER = Set.of("additionalItems", "additionalProperties", "items");

    private final Problems problems;

    private SchemaShape(Problems problems) {
        this.problems = problems;
    }

    /** Adds an error for each value of a wrong type, and returns whether there are none. */
    public static boolean check(JsonNode schema, Path place, Problems problems) {
        int before = problems.toList().size();
        new SchemaShape(problems).schema(schema, place);
        return problems.toList().size() == before;
    }

    private void schema(JsonNode schema, Path place) {
        if (schema.isNull() || !expect(schema.isObject(), schema, "an object", place)) {
            return;
        }
        for (Map.Entry<String, JsonNode> field : schema.properties()) {
            if (!field.getValue().isNull()) {
                field(field.getKey(), field.getValue(), place.child(field.getKey()));
            }
        }
    }

    private void field(String name, JsonNode value, Path place) {
        if (TEXTS.contains(name)) {
            expect(value.isTextual(), value, "a string", place);
        } else if (INTEGERS.contains(name)) {
            expect(value.isNumber() && value.canConvertToExactIntegral(), value, "an integer", place);
        } else if (NUMBERS.contains(name)) {
            expect(value.isNumber(), value, "a number", place);
        } else if (BOOLEANS.contains(name)) {
            expect(value.isBoolean(), value, "a boolean", place);
        } else if (LISTS_OF_TEXTS.contains(name)) {
            boolean texts = value.isArray() && value.valueStream().allMatch(JsonNode::isTextual);
            expect(texts, value, "a list of strings", place);
        } else if (MAPS_OF_SCHEMAS.contains(name)) {
            expect(value.isObject(), value, "an object", place);
            value.properties().forEach(part -> schema(part.getValue(), place.key(part.getKey())));
        } else if (LISTS_OF_SCHEMAS.contains(name) && expect(value.isArray(), value, "a list", place)) {
            for (int i = 0; i < value.size(); i++) {
                schema(value.path(i), place.index(i));
            }
        } else if (name.equals("not") || SCHEMA_OR_OTHER.contains(name) && value.isObject()) {
            schema(value, place);
        } else if (SCHEMA_OR_OTHER.contains(name)) {
            // Other rules refuse lists, and the value false.
            boolean other = name.equals("items") ? value.isArray() : value.isBoolean();
            expect(other, value, "an object", place);
        } else if (name.equals("enum")) {
            expect(value.isArray(), value, "a list", place);
        } else if (name.equals("x-kubernetes-validations")) {
            expect(value.isArray(), value, "a list", place);
            rules(value, place);
        }
    }

    private void rules(JsonNode rules, Path place) {
        for (int i = 0; i < rules.size(); i++) {
            for (String field : List.of("rule", "message", "messageExpression", "reason", "fieldPath")) {
                JsonNode text = rules.path(i).path(field);
                boolean known = text.isTextual() || text.isNull() || text.isMissingNode();
                expect(known, text, "a string", place.index(i).child(field));
            }
        }
    }

    private boolean expect(boolean condition, JsonNode value, String type, Path place) {
        if (!condition) {
            problems.invalid(place, value, "must be " + type);
        }
        return condition;
    }
}
