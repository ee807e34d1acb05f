package dev.troupe.apiserver.audit;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An object in a policy. Its methods throw IllegalArgumentException with the field's path for values of a wrong type.
 *
 * @param path {@code rules[2]}; empty for the policy itself
 */
record PolicyNode(String path, JsonNode tree) {
    PolicyNode {
        if (!tree.isObject()) {
            throw new IllegalArgumentException(
                    (path.isEmpty() ? "the file" : path) + ": must be an object with fields");
        }
    }

    IllegalArgumentException invalid(String field, String cause) {
        return new IllegalArgumentException((path.isEmpty() ? field : path + '.' + field) + ": " + cause);
    }

    /** Refuses all other fields. */
    void allow(String... fields) {
        Set<String> known = Set.of(fields);
        tree.fieldNames().forEachRemaining(field -> {
            if (!known.contains(field)) {
                throw invalid(field, "unknown field; known are " + String.join(", ", fields));
            }
        });
    }

    void require(String field, String value) {
        if (!text(field).equals(value)) {
            throw invalid(field, "must be " + value + ", but is \"" + text(field) + '"');
        }
    }

    /** Empty if absent. */
    String text(String field) {
        JsonNode value = value(field);
        if (!value.isTextual() && !value.isMissingNode()) {
            throw invalid(field, "must be a string, but is " + value);
        }
        return value.asText("");
    }

    /** Empty if absent. */
    List<String> texts(String field) {
        List<String> texts = new ArrayList<>();
        for (JsonNode item : list(field)) {
            if (!item.isTextual()) {
                throw invalid(field, "must be a list of texts, but has " + item);
            }
            texts.add(item.asText());
        }
        return List.copyOf(texts);
    }

    /** Empty if absent. */
    List<PolicyNode> items(String field) {
        List<PolicyNode> items = new ArrayList<>();
        for (JsonNode item : list(field)) {
            String name = field + '[' + items.size() + ']';
            items.add(new PolicyNode(path.isEmpty() ? name : path + '.' + name, item));
        }
        return items;
    }

    /** Null if absent. */
    @Nullable
    Boolean flag(String field) {
        JsonNode value = value(field);
        if (!value.isBoolean() && !value.isMissingNode()) {
            throw invalid(field, "must be true or false, but is " + value);
        }
        return value.isBoolean() ? value.asBoolean() : null;
    }

    /** The value with this name. */
    <T> T choice(String field, String name, T[] values) {
        for (T value : values) {
            if (value.toString().equals(name)) {
                return value;
            }
        }
        throw invalid(
                field,
                (name.isEmpty() ? "is missing" : '"' + name + "\" is unknown") + "; allowed are "
                        + String.join(
                                ", ",
                                Arrays.stream(values).map(Object::toString).toList()));
    }

    private JsonNode list(String field) {
        JsonNode value = value(field);
        if (!value.isArray() && !value.isMissingNode()) {
            throw invalid(field, "must be a list, but is " + value);
        }
        return value;
    }

    /** Missing for null too. */
    private JsonNode value(String field) {
        return tree.path(field).isNull() ? tree.path("") : tree.path(field);
    }
}
