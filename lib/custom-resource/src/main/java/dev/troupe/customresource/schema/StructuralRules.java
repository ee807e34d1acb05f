package dev.troupe.customresource.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.re2j.PatternSyntaxException;
import dev.troupe.api.Failures;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.Path;
import dev.troupe.customresource.Problems;
import dev.troupe.expression.SafeRegex;
import java.util.List;
import java.util.Map;

/**
 * Checks that a schema is structural: it gives each field one type, outside of {@code anyOf} and the like. Otherwise
 * unknown fields could not be removed.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#specifying-a-structural-schema">Specifying
 *     a structural schema</a>
 */
public final class StructuralRules {
    /** {@code anyOf} for a value that is an integer or a text. */
    public static final JsonNode INT_OR_STRING = Json.read("[{\"type\": \"integer\"}, {\"type\": \"string\"}]");

    private enum Level {
        ROOT("must not be empty at the root"),
        ITEM("must not be empty for specified array items"),
        FIELD("must not be empty for specified object fields");

        private final String missingType;

        Level(String missingType) {
            this.missingType = missingType;
        }
    }

    private final Problems problems = new Problems();

    private StructuralRules() {}

    public static List<FieldError> check(JsonNode schema, Path place) {
        StructuralRules rules = new StructuralRules();
        rules.schema(schema, Level.ROOT, place);
        JunctorRules junctors = new JunctorRules(rules.problems);
        junctors.complete(schema, schema, place, place);
        return rules.problems.sorted();
    }

    private void schema(JsonNode schema, Level level, Path place) {
        String type = Json.text(schema, "type");
        if (schema.path("items").isObject()) {
            schema(schema.path("items"), Level.ITEM, place.child("items"));
        } else if (type.equals("array")) {
            problems.required(place.child("items"), "must be specified");
        }
        Path properties = place.child("properties");
        for (Map.Entry<String, JsonNode> property : schema.path("properties").properties()) {
            schema(property.getValue(), Level.FIELD, properties.key(property.getKey()));
        }
        JsonNode additional = schema.path("additionalProperties");
        boolean hasAdditional = additional.isObject() || additional.isBoolean();
        Path others = place.child("additionalProperties");
        if (hasAdditional && level == Level.ROOT) {
            problems.forbidden(others, "must not be used at the root");
        }
        if (additional.isObject()) {
            schema(additional, Level.FIELD, others);
        }
        values(schema, place);
        boolean embedded = schema.path("x-kubernetes-embedded-resource").asBoolean();
        if (embedded && hasAdditional) {
            problems.forbidden(others, "must not be used if x-kubernetes-embedded-resource is set");
        }
        type(schema, type, level, place);
        if (embedded && !keepsUnknown(schema) && schema.path("properties").isEmpty()) {
            problems.required(
                    properties,
                    "must not be empty if x-kubernetes-embedded-resource is true without"
                            + " x-kubernetes-preserve-unknown-fields");
        }
        meta(schema, level, embedded, properties);
    }

    private void type(JsonNode schema, String type, Level level, Path place) {
        Path field = place.child("type");
        boolean intOrString = schema.path("x-kubernetes-int-or-string").asBoolean();
        boolean embedded = schema.path("x-kubernetes-embedded-resource").asBoolean();
        String exclusive = "must be false if x-kubernetes-int-or-string is true";
        if (intOrString && keepsUnknown(schema)) {
            problems.add(FieldError.invalid(
                    place.child("x-kubernetes-preserve-unknown-fields").field(), "true", exclusive));
        }
        if (intOrString && embedded) {
            problems.add(FieldError.invalid(
                    place.child("x-kubernetes-embedded-resource").field(), "true", exclusive));
        }
        if (embedded && !type.equals("object")) {
            String detail = "must be object if x-kubernetes-embedded-resource is true";
            if (type.isEmpty()) {
                problems.required(field, detail);
            } else {
                problems.invalid(field, type, detail);
            }
        } else if (type.isEmpty() && !intOrString && !keepsUnknown(schema)) {
            problems.required(field, level.missingType);
        }
        if (level == Level.ROOT && !type.isEmpty() && !type.equals("object")) {
            problems.invalid(field, type, "must be object at the root");
        }
    }

    private static boolean keepsUnknown(JsonNode schema) {
        return schema.path("x-kubernetes-preserve-unknown-fields").asBoolean();
    }

    /** The fields that all Kubernetes objects have: a schema may only limit names. */
    private void meta(JsonNode schema, Level level, boolean embedded, Path properties) {
        boolean resource = level == Level.ROOT || embedded;
        JsonNode fields = schema.path("properties");
        for (String name : List.of("kind", "apiVersion")) {
            String type = Json.text(fields.path(name), "type");
            if (resource && fields.has(name) && !type.equals("string")) {
                problems.invalid(properties.key(name).child("type"), type, "must be string");
            }
        }
        if (!(fields.get("metadata") instanceof ObjectNode metadata)) {
            return;
        }
        Path place = properties.key("metadata");
        String type = Json.text(metadata, "type");
        if (resource && !type.equals("object")) {
            problems.invalid(place.child("type"), type, "must be object");
        }
        if (level == Level.ROOT) {
            ObjectNode rest = metadata.deepCopy().without(List.of("type", "default"));
            rest.path("properties").properties().removeIf(field -> isNameField(field.getKey()));
            rest.properties().removeIf(field -> isZero(field.getValue()));
            if (!rest.isEmpty()) {
                problems.forbidden(
                        place,
                        "must not specify anything other than name and generateName, but metadata is implicitly"
                                + " specified");
            }
        }
    }

    private static boolean isNameField(String name) {
        return name.equals("name") || name.equals("generateName");
    }

    private static boolean isZero(JsonNode value) {
        return value.isNull()
                || value.isContainerNode() && value.isEmpty()
                || value.isBoolean() && !value.booleanValue()
                || value.isTextual() && value.textValue().isEmpty();
    }

    /** The rules of {@code anyOf} and the like, except for the two usual ways to write an integer or a text. */
    private void values(JsonNode schema, Path place) {
        JunctorRules junctors = new JunctorRules(problems);
        boolean plainAny = schema.path("anyOf").equals(INT_OR_STRING);
        boolean plainAll = schema.path("allOf").path(0).path("anyOf").equals(INT_OR_STRING);
        junctors.parts(schema, plainAny, plainAll, place);
        pattern(schema, place, problems);
    }

    static void pattern(JsonNode schema, Path place, Problems problems) {
        String pattern = Json.text(schema, "pattern");
        try {
            SafeRegex.compile(pattern);
        } catch (PatternSyntaxException e) {
            problems.invalid(
                    place.child("pattern"),
                    pattern,
                    "must be a valid regular expression, but isn't: " + Failures.text(e));
        }
    }
}
