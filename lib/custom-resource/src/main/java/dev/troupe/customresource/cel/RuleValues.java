package dev.troupe.customresource.cel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cel.common.exceptions.CelAttributeNotFoundException;
import dev.cel.common.exceptions.CelRuntimeException;
import dev.cel.common.types.CelKind;
import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import dev.troupe.customresource.value.ValueTypes;
import dev.troupe.expression.format.DurationTexts;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Converts JSON to the values that rules compute with. */
final class RuleValues {
    private RuleValues() {}

    /** @throws IllegalArgumentException if the value does not have the type */
    static Object of(JsonNode value, RuleType type) {
        if (value.isNull()) {
            return NullValue.NULL_VALUE;
        }
        CelKind kind = type.cel().kind();
        return switch (kind) {
            case STRUCT -> new ObjectValue(expect(value, ObjectNode.class), type);
            case MAP -> map(expect(value, ObjectNode.class), type);
            case LIST -> list(value, type);
            case STRING -> text(value);
            case BOOL -> value.booleanValue();
            case INT -> number(value).longValue();
            case DOUBLE -> number(value).doubleValue();
            case BYTES -> CelByteString.of(Base64.getDecoder().decode(text(value)));
            case DURATION -> DurationTexts.parse(text(value));
            case TIMESTAMP -> time(text(value));
            default ->
                value.isTextual() ? value.textValue() : (Object) number(value).longValue();
        };
    }

    private static <T extends JsonNode> T expect(JsonNode value, Class<T> type) {
        if (!type.isInstance(value)) {
            throw new IllegalArgumentException("invalid data, expected a map for the provided schema with type=object");
        }
        return type.cast(value);
    }

    private static Object map(ObjectNode object, RuleType type) {
        RuleType element = type.element();
        Map<Object, Object> entries = new LinkedHashMap<>();
        if (element != null) {
            object.properties().forEach(entry -> entries.put(entry.getKey(), of(entry.getValue(), element)));
        }
        return new MapValue(entries);
    }

    private static Object list(JsonNode list, RuleType type) {
        RuleType element = type.element();
        List<Object> elements = new ArrayList<>(list.size());
        if (element != null) {
            list.forEach(value -> elements.add(of(value, element)));
        }
        return ListValue.of(elements, type.schema());
    }

    private static String text(JsonNode value) {
        if (!value.isTextual()) {
            throw new IllegalArgumentException("invalid data, expected string, got " + ValueTypes.name(value));
        }
        return value.textValue();
    }

    private static JsonNode number(JsonNode value) {
        if (!value.isNumber()) {
            throw new IllegalArgumentException("invalid data, expected int, got " + ValueTypes.name(value));
        }
        return value;
    }

    private static Instant time(String text) {
        try {
            if (text.indexOf('T') < 0 && text.indexOf('t') < 0) {
                return LocalDate.parse(text).atStartOfDay().toInstant(ZoneOffset.UTC);
            }
            boolean zoned = text.endsWith("Z") || text.endsWith("z") || text.lastIndexOf(':') > text.indexOf('+', 11);
            return zoned && text.length() > 19
                    ? OffsetDateTime.parse(text).toInstant()
                    : LocalDateTime.parse(text).toInstant(ZoneOffset.UTC);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("Invalid date-time formatted string " + text, e);
        }
    }

    static CelRuntimeException noSuchKey(Object key) {
        return CelAttributeNotFoundException.of("no such key: " + key);
    }
}
