package dev.troupe.customresource.cel;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableMap;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import dev.troupe.api.Json;
import dev.troupe.customresource.schema.Structural;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The type that values of a schema have in rules, with the sizes from which the cost of rules is estimated. */
final class RuleType {
    private static final long MAX_REQUEST = 3L * 1024 * 1024;
    private static final int QUOTES = 2;
    /** The longest date with time, or duration. */
    private static final int LONGEST_TIME = 32;

    private static final int DATE = 12;
    private static final int SHORTEST_DATE_TIME = 21;
    private static final int SHORTEST_DURATION = 3;
    private static final int MAX_BYTES_OF_CHARACTER = 4;
    private static final Structural TEXT = Structural.of(Json.object().put("type", "string"));
    private static final Structural METADATA = Structural.of(Json.read("""
            {"type": "object", "properties": {
              "name": {"type": "string", "maxLength": 253}, "generateName": {"type": "string", "maxLength": 253}}}
            """));

    private final CelType cel;
    private final long maxElements;
    private final long minSize;
    private final Structural schema;
    private final @Nullable RuleType element;
    private final Map<String, RuleType> fields;

    private RuleType(
            CelType cel,
            long maxElements,
            long minSize,
            Structural schema,
            @Nullable RuleType element,
            Map<String, RuleType> fields) {
        this.cel = cel;
        this.maxElements = maxElements;
        this.minSize = minSize;
        this.schema = schema;
        this.element = element;
        this.fields = fields;
    }

    /**
     * The type of a schema.
     *
     * @param resource whether the values are whole Kubernetes objects
     * @param name for objects
     * @return null if rules cannot see values of this schema
     */
    static @Nullable RuleType of(Structural schema, boolean resource, String name) {
        if (schema.isIntOrString()) {
            return scalar(SimpleType.DYN, maxText(schema), 1, schema);
        }
        return switch (schema.type()) {
            case "array" -> list(schema, name);
            case "object" -> schema.additional() == null ? object(schema, resource, name) : map(schema, name);
            case "string" -> text(schema);
            case "boolean" -> scalar(SimpleType.BOOL, 0, 4, schema);
            case "number" -> scalar(SimpleType.DOUBLE, 0, 1, schema);
            case "integer" -> scalar(SimpleType.INT, 0, 1, schema);
            default -> null;
        };
    }

    private static RuleType scalar(CelType type, long maxElements, long minSize, Structural schema) {
        return new RuleType(type, maxElements, minSize, schema, null, Map.of());
    }

    private static RuleType text(Structural schema) {
        return switch (Json.text(schema.source(), "format")) {
            case "byte" ->
                scalar(
                        SimpleType.BYTES,
                        Math.max(0, schema.source().path("maxLength").asLong(MAX_REQUEST - QUOTES)),
                        QUOTES,
                        schema);
            case "duration" -> scalar(SimpleType.DURATION, LONGEST_TIME, SHORTEST_DURATION, schema);
            case "date" -> scalar(SimpleType.TIMESTAMP, DATE, DATE, schema);
            case "date-time" -> scalar(SimpleType.TIMESTAMP, LONGEST_TIME, SHORTEST_DATE_TIME, schema);
            default -> scalar(SimpleType.STRING, maxText(schema), QUOTES, schema);
        };
    }

    private static long maxText(Structural schema) {
        JsonNode limit = schema.source().path("maxLength");
        if (limit.isNumber()) {
            return Math.max(0, limit.asLong()) * MAX_BYTES_OF_CHARACTER;
        }
        JsonNode values = schema.source().path("enum");
        if (!values.isEmpty() && !schema.isIntOrString()) {
            return values.valueStream()
                    .mapToLong(value -> value.asText().length())
                    .max()
                    .orElse(0);
        }
        return MAX_REQUEST - QUOTES;
    }

    private static @Nullable RuleType list(Structural schema, String name) {
        Structural items = schema.items();
        RuleType element = items == null ? null : of(items, items.isEmbedded(), name + ".@idx");
        if (element == null) {
            return null;
        }
        long fittingElements = (MAX_REQUEST - QUOTES) / (element.minSize + 1);
        long max = Math.max(0, schema.source().path("maxItems").asLong(fittingElements));
        return new RuleType(ListType.create(element.cel), max, QUOTES, schema, element, Map.of());
    }

    private static @Nullable RuleType map(Structural schema, String name) {
        Structural values = schema.additional();
        RuleType element = values == null ? null : of(values, values.isEmbedded(), name + ".@elem");
        if (element == null) {
            return null;
        }
        // Each entry has a key in quotes, a colon and a comma.
        long fittingElements = (MAX_REQUEST - QUOTES) / (element.minSize + 6);
        long max = Math.max(0, schema.source().path("maxProperties").asLong(fittingElements));
        return new RuleType(MapType.create(SimpleType.STRING, element.cel), max, QUOTES, schema, element, Map.of());
    }

    private static RuleType object(Structural schema, boolean resource, String name) {
        Map<String, Structural> properties = new LinkedHashMap<>(schema.properties());
        if (resource) {
            properties.put("apiVersion", TEXT);
            properties.put("kind", TEXT);
            Structural metadata = properties.get("metadata");
            boolean complete = metadata != null
                    && metadata.properties().containsKey("name")
                    && metadata.properties().containsKey("generateName");
            properties.put("metadata", complete ? metadata : METADATA);
        }
        Set<String> required = Set.copyOf(Json.texts(schema.source().path("required")));
        Map<String, RuleType> fields = new LinkedHashMap<>();
        long minSize = QUOTES;
        for (Map.Entry<String, Structural> property : properties.entrySet()) {
            String field = property.getKey();
            RuleType type = of(property.getValue(), property.getValue().isEmbedded(), name + '.' + field);
            if (type == null) {
                continue;
            }
            FieldNames.inRules(field).forEach(escaped -> fields.put(escaped, type));
            if (required.contains(field) && property.getValue().defaultValue() == null) {
                minSize += field.length() + type.minSize + 4;
            }
        }
        ImmutableMap.Builder<String, CelType> types = ImmutableMap.builder();
        fields.forEach((field, type) -> types.put(field, type.cel));
        ImmutableMap<String, CelType> known = types.buildOrThrow();
        StructType type = StructType.create(name, known.keySet(), field -> Optional.ofNullable(known.get(field)));
        return new RuleType(type, 0, minSize, schema, null, fields);
    }

    CelType cel() {
        return cel;
    }

    /** The largest size of a text, list or map; 0 for other values. */
    long maxElements() {
        return maxElements;
    }

    /** The size of the shortest value in JSON, in bytes. */
    long minSize() {
        return minSize;
    }

    Structural schema() {
        return schema;
    }

    /** The type of a list's elements or of a map's values. */
    @Nullable
    RuleType element() {
        return element;
    }

    /** The type of an object's field, by its name in rules. */
    @Nullable
    RuleType field(String name) {
        return fields.get(name);
    }

    /** Adds this type and those inside it, if they are objects. */
    void collectObjects(List<CelType> types) {
        if (cel instanceof StructType) {
            types.add(cel);
        }
        Set.copyOf(fields.values()).forEach(field -> field.collectObjects(types));
        if (element != null) {
            element.collectObjects(types);
        }
    }
}
