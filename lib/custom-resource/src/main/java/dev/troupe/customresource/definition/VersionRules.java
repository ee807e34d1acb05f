package dev.troupe.customresource.definition;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Failures;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.Path;
import dev.troupe.customresource.Problems;
import dev.troupe.customresource.schema.SchemaFieldPath;
import dev.troupe.customresource.schema.Structural;
import dev.troupe.customresource.value.GoValues;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Rules for what a version has beside its schema: printer columns, subresources, selectable fields, warnings. */
final class VersionRules {
    private static final int MAX_WARNING = 256;
    private static final int MAX_SELECTABLE_FIELDS = 8;
    private static final List<String> COLUMN_TYPES = List.of("boolean", "date", "integer", "number", "string");
    private static final List<String> COLUMN_FORMATS =
            List.of("byte", "date", "date-time", "double", "float", "int32", "int64", "password");
    private static final List<String> SELECTABLE_TYPES = List.of("string", "boolean", "integer");

    private final Problems problems;

    VersionRules(Problems problems) {
        this.problems = problems;
    }

    void deprecation(JsonNode version, Path place) {
        if (!version.hasNonNull("deprecationWarning")) {
            return;
        }
        String warning = Json.text(version, "deprecationWarning");
        Path at = place.child("deprecationWarning");
        if (!version.path("deprecated").asBoolean()) {
            problems.invalid(at, warning, "can only be set for deprecated versions");
            return;
        }
        if (warning.length() > MAX_WARNING) {
            problems.invalid(at, warning, "must be <= 256 characters long");
        }
        if (warning.isEmpty()) {
            problems.invalid(at, warning, "must not be an empty string");
        }
        for (int i = 0; i < warning.length(); i++) {
            char c = warning.charAt(i);
            if (Character.isISOControl(c) || c != ' ' && Character.isSpaceChar(c)) {
                problems.invalid(
                        at,
                        warning,
                        "must only contain printable UTF-8 characters; non-printable character found at index " + i);
                break;
            }
        }
    }

    void columns(JsonNode columns, Path place) {
        for (int i = 0; i < columns.size(); i++) {
            column(columns.path(i), place.index(i));
        }
    }

    private void column(JsonNode column, Path place) {
        if (Json.text(column, "name").isEmpty()) {
            problems.required(place.child("name"), "");
        }
        String type = Json.text(column, "type");
        String types = "must be one of " + String.join(",", COLUMN_TYPES);
        if (type.isEmpty()) {
            problems.required(place.child("type"), types);
        } else if (!COLUMN_TYPES.contains(type)) {
            problems.invalid(place.child("type"), type, types);
        }
        String format = Json.text(column, "format");
        if (!format.isEmpty() && !COLUMN_FORMATS.contains(format)) {
            problems.invalid(place.child("format"), format, "must be one of " + String.join(",", COLUMN_FORMATS));
        }
        String path = Json.text(column, "jsonPath");
        if (path.isEmpty()) {
            problems.required(place.child("JSONPath"), "");
        } else {
            simplePath(path, place.child("JSONPath"));
        }
    }

    /** Whether the path starts with a dot. */
    private boolean simplePath(String path, Path place) {
        if (!path.startsWith(".")) {
            problems.invalid(place, path, "must be a simple json path starting with .");
            return false;
        }
        return true;
    }

    void subresources(JsonNode subresources, Path place) {
        JsonNode scale = subresources.path("scale");
        if (scale.isObject()) {
            Path at = place.child("scale");
            replicas(scale, "specReplicasPath", ".spec", at);
            replicas(scale, "statusReplicasPath", ".status", at);
            String selector = Json.text(scale, "labelSelectorPath");
            Path selectorPlace = at.child("labelSelectorPath");
            if (!selector.isEmpty()
                    && simplePath(selector, selectorPlace)
                    && !selector.startsWith(".spec.")
                    && !selector.startsWith(".status.")) {
                problems.invalid(selectorPlace, selector, "should be a json path under either .spec or .status");
            }
        }
    }

    private void replicas(JsonNode scale, String field, String parent, Path place) {
        String path = Json.text(scale, field);
        if (path.isEmpty()) {
            problems.required(place.child(field), "");
        } else if (simplePath(path, place.child(field)) && !path.startsWith(parent + '.')) {
            problems.invalid(place.child(field), path, "should be a json path under " + parent);
        }
    }

    void selectableFields(JsonNode fields, JsonNode schema, Path place) {
        if (fields.isEmpty() || !schema.isObject()) {
            return;
        }
        Structural structure = Structural.of(schema);
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < fields.size(); i++) {
            String path = Json.text(fields.path(i), "jsonPath");
            Path at = place.index(i).child("jsonPath");
            if (path.isEmpty()) {
                problems.required(at, "");
                continue;
            }
            SchemaFieldPath found;
            try {
                found = SchemaFieldPath.parse(path, structure, false);
            } catch (IllegalArgumentException e) {
                problems.invalid(at, path, "is an invalid path: " + Failures.text(e));
                continue;
            }
            if (found.root().equals("metadata")) {
                problems.invalid(at, path, "must not point to fields in metadata");
            }
            if (found.target() == null
                    || !SELECTABLE_TYPES.contains(found.target().type())) {
                problems.invalid(
                        at,
                        path,
                        "must point to a field of type string, boolean or integer. Enum string fields and strings with"
                                + " formats are allowed.");
            }
            if (!seen.add(found.place().toString())) {
                problems.add(FieldError.duplicate(at.field(), GoValues.quote(path)));
            }
        }
        if (seen.size() > MAX_SELECTABLE_FIELDS) {
            problems.add(new FieldError(
                    FieldError.Type.TOO_MANY,
                    place.field(),
                    Integer.toString(seen.size()),
                    "must have at most " + MAX_SELECTABLE_FIELDS + " items"));
        }
    }
}
