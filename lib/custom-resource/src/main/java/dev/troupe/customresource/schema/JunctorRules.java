package dev.troupe.customresource.schema;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.validation.common.Path;
import dev.troupe.customresource.Problems;
import java.util.List;
import java.util.Map;

/**
 * Rules for the schemas inside {@code allOf}, {@code anyOf}, {@code oneOf} and {@code not}. They may only limit values;
 * types and structure must stand outside.
 */
final class JunctorRules {
    private static final List<String> LISTS = List.of("anyOf", "allOf", "oneOf");
    private static final List<String> NOT_EMPTY = List.of("type", "title", "description", "x-kubernetes-list-map-keys");
    private static final List<String> NOT_TRUE = List.of(
            "nullable",
            "x-kubernetes-preserve-unknown-fields",
            "x-kubernetes-embedded-resource",
            "x-kubernetes-int-or-string");
    private static final List<String> NOT_DEFINED =
            List.of("additionalProperties", "default", "x-kubernetes-list-type", "x-kubernetes-map-type");

    private final Problems problems;

    JunctorRules(Problems problems) {
        this.problems = problems;
    }

    /**
     * Checks all alternatives of a schema.
     *
     * @param plainAny whether {@code anyOf} only says that the value is an integer or a text
     * @param plainAll whether the first element of {@code allOf} says that
     */
    void parts(JsonNode schema, boolean plainAny, boolean plainAll, Path place) {
        for (String junctor : LISTS) {
            JsonNode parts = schema.path(junctor);
            for (int i = 0; i < parts.size() && !(plainAny && junctor.equals("anyOf")); i++) {
                boolean plain = plainAll && i == 0 && junctor.equals("allOf");
                part(parts.path(i), plain, place.child(junctor).index(i));
            }
        }
        if (schema.path("not").isObject()) {
            part(schema.path("not"), false, place.child("not"));
        }
    }

    private void part(JsonNode schema, boolean plainAny, Path place) {
        parts(schema, plainAny, false, place);
        StructuralRules.pattern(schema, place, problems);
        if (schema.path("items").isObject()) {
            part(schema.path("items"), false, place.child("items"));
        }
        Path properties = place.child("properties");
        for (Map.Entry<String, JsonNode> property : schema.path("properties").properties()) {
            part(property.getValue(), false, properties.key(property.getKey()));
        }
        for (String field : NOT_EMPTY) {
            JsonNode value = schema.path(field);
            if (value.isTextual() ? !value.textValue().isEmpty() : !value.isEmpty()) {
                problems.forbidden(place.child(field), "must be empty to be structural");
            }
        }
        for (String field : NOT_TRUE) {
            if (schema.path(field).asBoolean()) {
                problems.forbidden(place.child(field), "must be false to be structural");
            }
        }
        for (String field : NOT_DEFINED) {
            if (schema.hasNonNull(field)) {
                problems.forbidden(place.child(field), "must be undefined to be structural");
            }
        }
        if (!schema.path("x-kubernetes-validations").isEmpty()) {
            problems.forbidden(place.child("x-kubernetes-validations"), "must be empty to be structural");
        }
        if (schema.path("properties").has("metadata")) {
            problems.forbidden(properties.key("metadata"), "must not be specified in a nested context");
        }
    }

    /**
     * Checks that each field limited in an alternative is also in the schema outside.
     *
     * @param values a schema, or an alternative of it
     * @param outside the schema that gives the types
     */
    void complete(JsonNode values, JsonNode outside, Path valuesPlace, Path outsidePlace) {
        if (values.path("not").isObject()) {
            alternative(values.path("not"), outside, valuesPlace.child("not"), outsidePlace);
        }
        for (String junctor : LISTS) {
            JsonNode parts = values.path(junctor);
            for (int i = 0; i < parts.size(); i++) {
                alternative(parts.path(i), outside, valuesPlace.child(junctor).index(i), outsidePlace);
            }
        }
    }

    private void alternative(JsonNode values, JsonNode outside, Path valuesPlace, Path outsidePlace) {
        if (!outside.isObject()) {
            problems.required(outsidePlace, "because it is defined in " + valuesPlace);
            return;
        }
        complete(values, outside, valuesPlace, outsidePlace);
        if (values.path("items").isObject()) {
            alternative(
                    values.path("items"),
                    outside.path("items"),
                    valuesPlace.child("items"),
                    outsidePlace.child("items"));
        }
        for (Map.Entry<String, JsonNode> property : values.path("properties").properties()) {
            String name = property.getKey();
            alternative(
                    property.getValue(),
                    outside.path("properties").path(name),
                    valuesPlace.child("properties").key(name),
                    outsidePlace.child("properties").key(name));
        }
    }
}
