package dev.troupe.customresource.value;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.Path;
import java.util.List;

/** Limits of the number of elements and fields. */
final class SizeRules {
    private final long minItems;
    private final long maxItems;
    private final long minProperties;
    private final long maxProperties;

    private static final SizeRules NONE = new SizeRules(Json.object());
    private static final List<String> FIELDS = List.of("minItems", "maxItems", "minProperties", "maxProperties");

    /** Most schemas have no such limits, and share one object. */
    static SizeRules of(JsonNode schema) {
        return FIELDS.stream().anyMatch(schema::has) ? new SizeRules(schema) : NONE;
    }

    private SizeRules(JsonNode schema) {
        minItems = schema.path("minItems").asLong(0);
        maxItems = schema.path("maxItems").asLong(Long.MAX_VALUE);
        minProperties = schema.path("minProperties").asLong(0);
        maxProperties = schema.path("maxProperties").asLong(Long.MAX_VALUE);
    }

    void list(ArrayNode list, Path place, ValidationResult findings) {
        if (list.size() < minItems) {
            tooFew(list.size(), minItems, "items", place, findings);
        }
        if (list.size() > maxItems) {
            tooMany(list.size(), maxItems, place, findings);
        }
    }

    void map(ObjectNode object, Path place, ValidationResult findings) {
        if (object.size() < minProperties) {
            tooFew(object.size(), minProperties, "properties", place, findings);
        }
        if (object.size() > maxProperties) {
            tooMany(object.size(), maxProperties, place, findings);
        }
    }

    private static void tooFew(int size, long limit, String what, Path place, ValidationResult findings) {
        findings.invalid(place, Integer.toString(size), place + " in body should have at least " + limit + ' ' + what);
    }

    private static void tooMany(int size, long limit, Path place, ValidationResult findings) {
        findings.add(new FieldError(
                FieldError.Type.TOO_MANY,
                place.field(),
                Integer.toString(size),
                "must have at most " + limit + (limit == 1 ? " item" : " items")));
    }
}
