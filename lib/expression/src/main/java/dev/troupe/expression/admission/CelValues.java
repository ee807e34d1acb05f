package dev.troupe.expression.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.primitives.UnsignedLong;
import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import dev.troupe.api.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts between JSON and the values of expressions. */
final class CelValues {
    private CelValues() {}

    static Object of(@Nullable JsonNode json) {
        if (json == null) {
            return NullValue.NULL_VALUE;
        }
        return switch (json.getNodeType()) {
            case OBJECT -> {
                Map<String, Object> map = new LinkedHashMap<>();
                json.properties().forEach(field -> map.put(field.getKey(), of(field.getValue())));
                yield map;
            }
            case ARRAY -> {
                List<Object> list = new ArrayList<>(json.size());
                json.forEach(element -> list.add(of(element)));
                yield list;
            }
            case BOOLEAN -> json.booleanValue();
            case NUMBER ->
                json.isIntegralNumber() && json.canConvertToLong() ? (Object) json.longValue() : json.doubleValue();
            case NULL, MISSING -> NullValue.NULL_VALUE;
            default -> json.asText();
        };
    }

    /** The node that a parser would create. */
    private static JsonNode number(long value) {
        return value == (int) value
                ? Json.object().numberNode((int) value)
                : Json.object().numberNode(value);
    }

    /** @throws ExpressionException if JSON has no such value */
    static JsonNode json(Object value) {
        return switch (value) {
            case Map<?, ?> map -> {
                ObjectNode object = Json.object();
                map.forEach((key, field) -> object.set(key.toString(), json(field)));
                yield object;
            }
            case Collection<?> list -> {
                ArrayNode array = Json.array();
                list.forEach(element -> array.add(json(element)));
                yield array;
            }
            case Optional<?> optional when optional.isPresent() -> json(optional.get());
            case String text -> Json.object().textNode(text);
            case Boolean flag -> Json.object().booleanNode(flag);
            case Long number -> number(number);
            case UnsignedLong number -> Json.object().numberNode(number.bigIntegerValue());
            case Double number -> Json.object().numberNode(number);
            case Instant time -> Json.object().textNode(time.toString());
            case Duration duration -> Json.object().textNode(duration.toSeconds() + "s");
            case CelByteString bytes ->
                Json.object().textNode(Base64.getEncoder().encodeToString(bytes.toByteArray()));
            case NullValue nothing -> Json.object().nullNode();
            case com.google.protobuf.NullValue nothing -> Json.object().nullNode();
            default ->
                throw new ExpressionException(
                        "a value of type " + value.getClass().getSimpleName() + " could not be marshalled to JSON");
        };
    }
}
