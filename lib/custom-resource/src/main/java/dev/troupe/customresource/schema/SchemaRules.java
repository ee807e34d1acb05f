package dev.troupe.customresource.schema;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.Path;
import dev.troupe.customresource.Problems;
import dev.troupe.customresource.cel.RuleTexts;
import dev.troupe.customresource.value.UnknownFields;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Rules for the keywords of a schema: which ones Kubernetes supports, and which ones go together. */
public final class SchemaRules {
    private static final List<String> TYPES = List.of("array", "boolean", "integer", "number", "object", "string");
    private static final List<String> UNSUPPORTED =
            List.of("id", "additionalItems", "patternProperties", "definitions", "dependencies", "$ref");

    private final Problems problems;

    public SchemaRules(Problems problems) {
        this.problems = problems;
    }

    /**
     * What the schemas around a schema mean for it.
     *
     * @param noDefaults why there may be no default values; null if they are allowed
     * @param isRoot whether it is the schema of the whole object
     * @param inMetadata whether it describes a part of metadata
     */
    public record Surroundings(@Nullable String noDefaults, boolean isRoot, boolean inMetadata) {
        public static final Surroundings ROOT = new Surroundings(null, true, false);

        private Surroundings inside() {
            return new Surroundings(noDefaults, false, inMetadata);
        }
    }

    /** Whether no part of the schema has keywords that make a further check impossible. */
    public static boolean isSupported(JsonNode schema) {
        return Subschemas.all(schema).stream().allMatch(SchemaRules::hasKnownKeywords);
    }

    private static boolean hasKnownKeywords(JsonNode schema) {
        return UNSUPPORTED.stream().noneMatch(schema::hasNonNull)
                && !schema.path("items").isArray()
                && schema.path("x-kubernetes-preserve-unknown-fields").asBoolean(true);
    }

    public void check(JsonNode schema, Path place, Surroundings around) {
        keywords(schema, place, around);
        JsonNode additional = schema.path("additionalProperties");
        if ((additional.isObject() || additional.isBoolean() && !additional.booleanValue())
                && !schema.path("properties").isEmpty()) {
            problems.forbidden(
                    place.child("additionalProperties"), "additionalProperties and properties are mutual exclusive");
        }
        if (additional.isObject()) {
            Surroundings inside = around.inMetadata
                    ? new Surroundings("inside additionalProperties applying to object metadata", false, true)
                    : around.inside();
            check(additional, place.child("additionalProperties"), inside);
        }
        boolean resource =
                around.isRoot || schema.path("x-kubernetes-embedded-resource").asBoolean();
        for (Map.Entry<String, JsonNode> property : schema.path("properties").properties()) {
            String name = property.getKey();
            Surroundings inside = around.inside();
            if (resource && UnknownFields.isMeta(name)) {
                inside = new Surroundings(around.isRoot ? "in top-level " + name : around.noDefaults, false, true);
            }
            check(property.getValue(), place.child("properties").key(name), inside);
        }
        if (schema.path("not").isObject()) {
            check(schema.path("not"), place.child("not"), around.inside());
        }
        for (String junctor : List.of("allOf", "oneOf", "anyOf")) {
            for (int i = 0; i < schema.path(junctor).size(); i++) {
                check(schema.path(junctor).path(i), place.child(junctor).index(i), around.inside());
            }
        }
        if (schema.path("items").isObject()) {
            check(schema.path("items"), place.child("items"), around.inside());
        }
        new ListTypeRules(problems).check(schema, place);
        RuleTexts.check(schema, place, problems);
    }

    private void keywords(JsonNode schema, Path place, Surroundings around) {
        String type = Json.text(schema, "type");
        if (!type.isEmpty() && !TYPES.contains(type)) {
            problems.notSupported(place.child("type"), type, TYPES);
        }
        if (schema.hasNonNull("default") && around.noDefaults != null) {
            problems.forbidden(place.child("default"), "must not be set " + around.noDefaults);
        }
        for (String field : UNSUPPORTED) {
            if (schema.hasNonNull(field)) {
                problems.forbidden(place.child(field), field + " is not supported");
            }
        }
        if (type.equals("null")) {
            problems.forbidden(place.child("type"), "type cannot be set to null, use nullable as an alternative");
        }
        if (schema.path("items").isArray()) {
            problems.forbidden(place.child("items"), "items must be a schema object and not an array");
        }
        if (around.inMetadata && schema.path("x-kubernetes-embedded-resource").asBoolean()) {
            problems.forbidden(
                    place.child("x-kubernetes-embedded-resource"), "must not be used inside of resource meta");
        }
        if (schema.path("uniqueItems").asBoolean()) {
            problems.forbidden(
                    place.child("uniqueItems"),
                    "uniqueItems cannot be set to true since the runtime complexity becomes quadratic");
        }
        JsonNode preserves = schema.path("x-kubernetes-preserve-unknown-fields");
        if (preserves.isBoolean() && !preserves.booleanValue()) {
            problems.invalid(
                    place.child("x-kubernetes-preserve-unknown-fields"), preserves, "must be true or undefined");
        }
    }
}
