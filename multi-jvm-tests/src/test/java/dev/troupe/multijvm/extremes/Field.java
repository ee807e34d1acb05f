package dev.troupe.multijvm.extremes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A field as the server's OpenAPI document describes it.
 *
 * @param name the field's name; elements have that of their list or map
 * @param typeName the last part of its type's name, as {@code Quantity}; empty if the type has no name
 * @param types all types of the document
 */
record Field(String name, String typeName, String description, JsonNode schema, JsonNode types) {
    private static final Pattern CONSTANT = Pattern.compile("[\"'`]([A-Z][A-Za-z0-9]+)[\"'`]");

    enum Type {
        STRUCT,
        MAP,
        LIST,
        TEXT,
        BYTES,
        TIME,
        QUANTITY,
        INT_OR_STRING,
        INTEGER,
        NUMBER,
        BOOLEAN,
        FREE_FORM
    }

    /** The type of a kind's objects. It is free-form if the document lacks it, as it does for reviews. */
    static Field ofKind(JsonNode document, String apiVersion, String kind) {
        JsonNode types = document.at("/components/schemas");
        for (JsonNode schema : types) {
            for (JsonNode id : schema.path("x-kubernetes-group-version-kind")) {
                if (Json.text(id, "kind").equals(kind)
                        && ServedKind.apiVersion(Json.text(id, "group"), Json.text(id, "version"))
                                .equals(apiVersion)) {
                    return new Field("", kind, "", schema, types);
                }
            }
        }
        return new Field("", kind, "", MissingNode.getInstance(), types);
    }

    private Field resolved(String fieldName, JsonNode use) {
        String reference = Json.text(use.has("allOf") ? use.at("/allOf/0") : use, "$ref");
        JsonNode target = reference.isEmpty() ? use : types.path(reference.substring(reference.lastIndexOf('/') + 1));
        String simpleName = reference.substring(reference.lastIndexOf('.') + 1);
        return new Field(fieldName, simpleName, Json.text(use, "description"), target, types);
    }

    Type type() {
        if (typeName.equals("Quantity")) {
            return Type.QUANTITY;
        }
        if (typeName.equals("IntOrString") || schema.has("x-kubernetes-int-or-string")) {
            return Type.INT_OR_STRING;
        }
        return switch (Json.text(schema, "type")) {
            case "array" -> Type.LIST;
            case "integer" -> Type.INTEGER;
            case "number" -> Type.NUMBER;
            case "boolean" -> Type.BOOLEAN;
            case "string" ->
                switch (format()) {
                    case "byte" -> Type.BYTES;
                    case "date-time" -> Type.TIME;
                    default -> Type.TEXT;
                };
            default -> {
                if (schema.has("properties")) {
                    yield Type.STRUCT;
                }
                yield schema.has("additionalProperties") ? Type.MAP : Type.FREE_FORM;
            }
        };
    }

    boolean isNumeric() {
        return Set.of(Type.INTEGER, Type.NUMBER, Type.INT_OR_STRING, Type.QUANTITY, Type.TIME)
                .contains(type());
    }

    String format() {
        return Json.text(schema, "format");
    }

    /** A field of a struct, an element of a list or a value of a map. Unknown ones are free-form. */
    Field child(String key) {
        return switch (type()) {
            case STRUCT -> resolved(key, schema.path("properties").path(key));
            case MAP -> resolved(name, schema.path("additionalProperties"));
            case LIST -> resolved(name, schema.path("items"));
            default -> resolved(key, MissingNode.getInstance());
        };
    }

    /** Below a free-form field, the present value gives the type. */
    Field child(String key, JsonNode value) {
        return type() == Type.FREE_FORM ? resolved(key, schemaOf(value)) : child(key);
    }

    private static JsonNode schemaOf(JsonNode value) {
        ObjectNode inferred = Bodies.NODES.objectNode();
        return switch (value.getNodeType()) {
            case STRING -> inferred.put("type", "string");
            case NUMBER -> inferred.put("type", "integer");
            case ARRAY -> inferred.put("type", "array").set("items", schemaOf(value.path(0)));
            default -> inferred;
        };
    }

    Field element() {
        return child("0");
    }

    List<String> fieldNames() {
        return schema.path("properties").properties().stream()
                .map(Map.Entry::getKey)
                .toList();
    }

    List<String> required() {
        return Json.texts(schema.path("required"));
    }

    /** The values of an enumeration, or else the constants that the description quotes. */
    List<String> constants() {
        if (schema.has("enum")) {
            return Json.texts(schema.path("enum")).stream()
                    .filter(constant -> !constant.equals("*"))
                    .toList();
        }
        return CONSTANT.matcher(description)
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
