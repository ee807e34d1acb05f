package dev.troupe.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An object in a configuration file, with its path. A value of a wrong type is reported and read as an empty one, so that one attempt can
 * find all errors. A null counts as missing.
 */
public final class ConfigTree {
    private final String path;
    private final JsonNode node;
    private final Consumer<FieldError> errors;

    /** @param path the path of this part in the file, for errors; empty for the whole file */
    public ConfigTree(String path, JsonNode node, Consumer<FieldError> errors) {
        this.path = path;
        this.node = node;
        this.errors = errors;
        if (!isMissing(node) && !node.isObject()) {
            wrongType(path, node, "an object");
        }
    }

    /** A tree whose methods throw {@link IllegalArgumentException} at the first error. */
    public static ConfigTree strict(String path, JsonNode node) {
        return new ConfigTree(path, node, error -> {
            throw new IllegalArgumentException((error.field().isEmpty() ? "the file" : error.field()) + ": "
                    + error.detail() + (error.value() == null ? "" : ", not " + error.value()));
        });
    }

    /** Refuses all other fields; returns this object. */
    public ConfigTree allow(Collection<String> known) {
        node.fieldNames().forEachRemaining(field -> {
            if (!known.contains(field)) {
                forbidden(field, "unknown field; known are " + String.join(", ", new TreeSet<>(known)));
            }
        });
        return this;
    }

    private static boolean isMissing(JsonNode value) {
        return value.isMissingNode() || value.isNull();
    }

    /** The complete path of a field. */
    public String at(String field) {
        return path.isEmpty() || field.isEmpty() ? path + field : path + '.' + field;
    }

    public boolean has(String field) {
        return !isMissing(node.path(field));
    }

    /** A text, empty if it is missing. */
    public String text(String field) {
        return text(at(field), node.path(field));
    }

    /** A text, null if it is missing. */
    @Nullable
    public String optionalText(String field) {
        return has(field) ? text(field) : null;
    }

    private String text(String at, JsonNode value) {
        if (isMissing(value)) {
            return "";
        }
        if (!value.isTextual()) {
            wrongType(at, value, "a string");
            return "";
        }
        return value.textValue();
    }

    /** A text that must not be empty. */
    public String requiredText(String field) {
        String text = text(field);
        if (text.isEmpty()) {
            required(field, "is missing");
        }
        return text;
    }

    /** A whole number from {@code least} on. */
    public int number(String field, int least, int otherwise) {
        JsonNode value = node.path(field);
        if (value.isIntegralNumber() && value.canConvertToInt() && value.intValue() >= least) {
            return value.intValue();
        }
        if (has(field)) {
            wrongType(at(field), value, "a whole number from " + least + " on");
        }
        return otherwise;
    }

    /** A duration as {@code 1m30s}, not negative. */
    public Duration duration(String field, Duration otherwise) {
        Duration duration = otherwise;
        try {
            duration = has(field) ? GoDuration.parse(node.path(field).asText()) : otherwise;
        } catch (IllegalArgumentException e) {
            forbidden(field, "must be a duration as 30s: " + Failures.text(e));
        }
        if (duration.isNegative()) {
            forbidden(field, "must not be negative");
        }
        return duration;
    }

    public boolean flag(String field) {
        JsonNode value = node.path(field);
        if (!isMissing(value) && !value.isBoolean()) {
            wrongType(at(field), value, "true or false");
        }
        return value.asBoolean(false);
    }

    public List<String> texts(String field) {
        List<String> texts = new ArrayList<>();
        for (JsonNode element : list(field)) {
            if (!element.isTextual()) {
                wrongType(at(field) + '[' + texts.size() + ']', element, "a string");
            }
            texts.add(element.asText());
        }
        return texts;
    }

    public ConfigTree child(String field, Collection<String> known) {
        return new ConfigTree(at(field), node.path(field), errors).allow(known);
    }

    public List<ConfigTree> children(String field, Collection<String> known) {
        List<ConfigTree> children = new ArrayList<>();
        for (JsonNode element : list(field)) {
            if (element.isNull()) {
                wrongType(at(field) + '[' + children.size() + ']', element, "an object");
            }
            children.add(new ConfigTree(at(field) + '[' + children.size() + ']', element, errors).allow(known));
        }
        return children;
    }

    /** Returns the list in a field, or a node without elements if the field is missing. */
    public JsonNode list(String field) {
        JsonNode value = node.path(field);
        if (!isMissing(value) && !value.isArray()) {
            wrongType(at(field), value, "a list");
        }
        return value.isArray() ? value : MissingNode.getInstance();
    }

    private void wrongType(String at, JsonNode value, String wanted) {
        errors.accept(new FieldError(FieldError.Type.TYPE_INVALID, at, value.toString(), "must be " + wanted));
    }

    /** Adds an error for a missing field; with an empty name, for the object itself. */
    public void required(String field, String detail) {
        errors.accept(FieldError.required(at(field), detail));
    }

    public void forbidden(String field, String detail) {
        errors.accept(FieldError.forbidden(at(field), detail));
    }

    public void invalid(String field, String value, String detail) {
        errors.accept(FieldError.invalid(at(field), '"' + value + '"', detail));
    }

    public void duplicate(String field, String value) {
        errors.accept(FieldError.duplicate(at(field), '"' + value + '"'));
    }
}
