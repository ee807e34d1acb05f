package dev.troupe.authentication.oidc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.troupe.api.FieldError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An object in the configuration file with its path. Reading a value with a wrong type adds an error and returns an empty
 * value, so that one attempt finds all errors.
 */
final class Section {
    private final String path;
    private final JsonNode node;
    private final List<FieldError> errors;

    /**
     * @param path empty for the whole file
     * @param known the names of all fields that the object may have
     */
    Section(String path, JsonNode node, List<FieldError> errors, Set<String> known) {
        this.path = path;
        this.node = node;
        this.errors = errors;
        if (!isMissing(node) && !node.isObject()) {
            wrongType(path, node, "an object");
        }
        for (String field : node.propertyStream().map(Map.Entry::getKey).toList()) {
            if (!known.contains(field)) {
                forbidden(field, "there is no such field");
            }
        }
    }

    private static boolean isMissing(JsonNode value) {
        return value.isMissingNode() || value.isNull();
    }

    /** The complete path of a field. */
    String at(String field) {
        return path.isEmpty() || field.isEmpty() ? path + field : path + '.' + field;
    }

    boolean has(String field) {
        return !isMissing(node.path(field));
    }

    /** A text, empty if it is missing. */
    String text(String field) {
        return text(at(field), node.path(field));
    }

    /** A text, null if it is missing. */
    @Nullable
    String optionalText(String field) {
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

    boolean flag(String field) {
        JsonNode value = node.path(field);
        if (!isMissing(value) && !value.isBoolean()) {
            wrongType(at(field), value, "true or false");
        }
        return value.asBoolean(false);
    }

    List<String> texts(String field) {
        List<String> texts = new ArrayList<>();
        for (JsonNode element : list(field)) {
            texts.add(text(at(field) + '[' + texts.size() + ']', element));
        }
        return texts;
    }

    Section child(String field, Set<String> known) {
        return new Section(at(field), node.path(field), errors, known);
    }

    List<Section> children(String field, Set<String> known) {
        List<Section> children = new ArrayList<>();
        for (JsonNode element : list(field)) {
            children.add(new Section(at(field) + '[' + children.size() + ']', element, errors, known));
        }
        return children;
    }

    private JsonNode list(String field) {
        JsonNode value = node.path(field);
        if (!isMissing(value) && !value.isArray()) {
            wrongType(at(field), value, "a list");
        }
        return value.isArray() ? value : MissingNode.getInstance();
    }

    private void wrongType(String at, JsonNode value, String wanted) {
        errors.add(new FieldError(FieldError.Type.TYPE_INVALID, at, value.toString(), "must be " + wanted));
    }

    /** Adds an error for a missing field; with an empty name, for the object itself. */
    void required(String field, String detail) {
        errors.add(FieldError.required(at(field), detail));
    }

    void forbidden(String field, String detail) {
        errors.add(FieldError.forbidden(at(field), detail));
    }

    void invalid(String field, String value, String detail) {
        errors.add(FieldError.invalid(at(field), '"' + value + '"', detail));
    }

    void duplicate(String field, String value) {
        errors.add(FieldError.duplicate(at(field), '"' + value + '"'));
    }
}
