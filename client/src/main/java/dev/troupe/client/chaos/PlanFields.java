package dev.troupe.client.chaos;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.troupe.api.Failures;
import dev.troupe.api.GoDuration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * An object in a plan, whose fields are read with exact messages.
 *
 * @param path of the object, for messages; empty for the whole plan
 */
record PlanFields(String path, JsonNode object) {
    PlanFields {
        if (!object.isObject() && !object.isMissingNode()) {
            throw new IllegalArgumentException((path.isEmpty() ? "a plan" : path) + " must have fields");
        }
    }

    /** The path of a field. */
    String at(String field) {
        return path.isEmpty() ? field : path + '.' + field;
    }

    private IllegalArgumentException wrong(String field, String why) {
        return new IllegalArgumentException(at(field) + ": " + why);
    }

    /** Refuses all other fields; returns this object. */
    PlanFields allow(Collection<String> known) {
        object.fieldNames().forEachRemaining(field -> {
            if (!known.contains(field)) {
                throw wrong(
                        field,
                        "unknown field; known are "
                                + String.join(", ", known.stream().sorted().toList()));
            }
        });
        return this;
    }

    private JsonNode field(String field) {
        JsonNode value = object.path(field);
        return value.isNull() ? MissingNode.getInstance() : value;
    }

    /** An object; one without fields if it is absent. */
    PlanFields child(String field) {
        return new PlanFields(at(field), field(field));
    }

    String text(String field, String otherwise) {
        JsonNode value = field(field);
        if (!value.isMissingNode() && !value.isTextual()) {
            throw wrong(field, "must be a string, not " + value);
        }
        return value.asText(otherwise);
    }

    /** A text that must be there. */
    String needed(String field) {
        String text = text(field, "");
        if (text.isEmpty()) {
            throw wrong(field, "is missing");
        }
        return text;
    }

    /** A whole number from {@code least} on. */
    int number(String field, int least, int otherwise) {
        JsonNode value = field(field);
        if (value.isMissingNode()) {
            return otherwise;
        }
        if (!value.canConvertToInt() || !value.isIntegralNumber() || value.intValue() < least) {
            throw wrong(field, "must be a whole number from " + least + " on, not " + value);
        }
        return value.intValue();
    }

    /** A duration as {@code 1m30s}, not negative. */
    Duration duration(String field, Duration otherwise) {
        JsonNode value = field(field);
        if (value.isMissingNode()) {
            return otherwise;
        }
        try {
            Duration duration = GoDuration.parse(value.asText());
            if (!duration.isNegative()) {
                return duration;
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(at(field) + ": must be a duration as 30s: " + Failures.text(e), e);
        }
        throw wrong(field, "must not be negative");
    }

    List<JsonNode> list(String field) {
        JsonNode value = field(field);
        if (!value.isMissingNode() && !value.isArray()) {
            throw wrong(field, "must be a list");
        }
        return value.valueStream().toList();
    }

    List<String> texts(String field) {
        List<String> texts = new ArrayList<>();
        for (JsonNode item : list(field)) {
            if (!item.isTextual()) {
                throw wrong(field, "must contain strings, not " + item);
            }
            texts.add(item.asText());
        }
        return texts;
    }
}
