package dev.troupe.customresource.value;

import com.fasterxml.jackson.databind.JsonNode;

/** OpenAPI's names for the types of JSON values. */
public final class ValueTypes {
    private ValueTypes() {}

    public static String name(JsonNode value) {
        return switch (value.getNodeType()) {
            case OBJECT, POJO -> "object";
            case ARRAY -> "array";
            case STRING, BINARY -> "string";
            case BOOLEAN -> "boolean";
            case NUMBER -> GoValues.isInteger(value) ? "integer" : "number";
            case NULL, MISSING -> "null";
        };
    }

    /** The format in which Kubernetes holds numbers; empty for other values. */
    static String format(JsonNode value) {
        return value.isNumber() ? GoValues.isInteger(value) ? "int64" : "float64" : "";
    }
}
