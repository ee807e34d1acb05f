package dev.troupe.customresource;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.Path;
import dev.troupe.customresource.cel.RuleValidation;
import dev.troupe.customresource.schema.DefaultRules;
import dev.troupe.customresource.schema.SchemaRules;
import dev.troupe.customresource.schema.SchemaShape;
import dev.troupe.customresource.schema.Structural;
import dev.troupe.customresource.schema.StructuralRules;
import dev.troupe.expression.SafeRegex;
import java.util.List;

/** Checks the schema of a version with all rules for schemas. */
public final class VersionSchema {
    /** Keywords that a schema with a separate status must not have at its root, because the status would lose them. */
    private static final List<String> NOT_WITH_STATUS = List.of(
            "default",
            "enum",
            "maxProperties",
            "minProperties",
            "allOf",
            "oneOf",
            "anyOf",
            "not",
            "additionalProperties",
            "x-kubernetes-embedded-resource",
            "x-kubernetes-int-or-string",
            "x-kubernetes-list-map-keys",
            "x-kubernetes-list-type",
            "x-kubernetes-map-type");

    private static final String ALLOWED = "[Description Type Format Title Maximum ExclusiveMaximum Minimum"
            + " ExclusiveMinimum MaxLength MinLength Pattern MaxItems MinItems UniqueItems MultipleOf Required Items"
            + " Properties ExternalDocs Example XPreserveUnknownFields XValidations]";

    private VersionSchema() {}

    /**
     * Adds all errors of a schema.
     *
     * @param hasStatus whether the version has the subresource {@code status}
     * @param unchanged whether the old definition has the same schema
     */
    public static void check(JsonNode schema, boolean hasStatus, boolean unchanged, Path place, Problems problems) {
        Problems found = new Problems();
        findErrors(schema, hasStatus, unchanged, place, found);
        // A definition that was stored before patterns had limits must still be able to lose its finalizers.
        problems.addAll(found.toList().stream()
                .filter(error -> !unchanged || !error.detail().contains(SafeRegex.REFUSED))
                .toList());
    }

    private static void findErrors(
            JsonNode schema, boolean hasStatus, boolean unchanged, Path place, Problems problems) {
        if (!SchemaShape.check(schema, place, problems)) {
            return;
        }
        int before = problems.toList().size();
        if (hasStatus) {
            root(schema, place, problems);
        }
        if (schema.path("nullable").asBoolean()) {
            problems.forbidden(place.child("nullable"), "nullable cannot be true at the root");
        }
        if (SchemaRules.isSupported(schema)) {
            List<FieldError> errors = StructuralRules.check(schema, place);
            problems.addAll(errors.isEmpty() ? DefaultRules.check(Structural.of(schema), place) : errors);
        }
        new SchemaRules(problems).check(schema, place, SchemaRules.Surroundings.ROOT);
        if (problems.toList().size() == before) {
            // Rules get their types from the schema, so it must be valid.
            RuleValidation.check(Structural.of(schema), place, unchanged, problems);
        }
        if (problems.toList().size() == before) {
            problems.addAll(DefaultRules.checkRules(Structural.of(schema), place));
        }
    }

    private static void root(JsonNode schema, Path place, Problems problems) {
        String type = Json.text(schema, "type");
        if (!type.isEmpty() && !type.equals("object")) {
            problems.invalid(
                    place.child("type"),
                    type,
                    "only \"object\" is allowed as the type at the root of the schema if the status subresource is"
                            + " enabled");
        } else if (NOT_WITH_STATUS.stream()
                .anyMatch(keyword ->
                        schema.hasNonNull(keyword) && !schema.path(keyword).equals(Json.array()))) {
            problems.invalid(
                    place,
                    schema,
                    "only " + ALLOWED + " fields are allowed at the root of the schema if the status subresource is"
                            + " enabled");
        }
    }
}
