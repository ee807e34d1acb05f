package dev.troupe.api.validation.common;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.FieldError.Type;
import dev.troupe.api.MessageBudget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the validation errors of one object in order, as many as a {@link MessageBudget} allows. */
public final class Errors {
    public static final String NEGATIVE = "must be greater than or equal to 0";
    public static final String NOT_POSITIVE = "must be greater than zero";
    public static final String IMMUTABLE = "field is immutable";

    private final @Nullable JsonNode before;
    // Each element of a long list may ask about all its siblings.
    private final Map<String, Set<String>> oldValues = new HashMap<>();
    private final Map<String, Boolean> oldGaps = new HashMap<>();

    private final MessageBudget budget = new MessageBudget();
    private @Nullable List<FieldError> list;
    private int count;

    public Errors() {
        this(null);
    }

    /** @param before the object before the change; null if it is new */
    public Errors(@Nullable JsonNode before) {
        this.before = before;
    }

    /** Whether the field, or a sibling of it in a list, had this value already. */
    public boolean isKept(Path path, String value) {
        return before != null
                && oldValues
                        .computeIfAbsent(path.withoutIndices(), _ -> values(path.in(before)))
                        .contains(value);
    }

    private static Set<String> values(Stream<JsonNode> fields) {
        return fields.flatMap(old -> Stream.of(Fields.text(old), Fields.text(old, "ip")))
                .filter(old -> !old.isEmpty())
                .map(String::strip)
                .collect(Collectors.toSet());
    }

    /** Whether the struct at this path, or a sibling of it in a list, existed without this field already. */
    public boolean lackedAlready(Path path, String field) {
        return before != null
                && oldGaps.computeIfAbsent(
                        path.child(field).withoutIndices(),
                        _ -> path.in(before)
                                .anyMatch(old -> old.isObject()
                                        && Fields.text(old, field).isEmpty()));
    }

    /** The errors without duplicates; rules that share checks may report the same one twice. */
    public List<FieldError> toList() {
        if (list == null) {
            return List.of();
        }
        return List.copyOf(new LinkedHashSet<>(list));
    }

    public void addAll(List<FieldError> errors) {
        errors.forEach(this::add);
    }

    public int size() {
        return count;
    }

    /** Whether further errors are dropped, so that a rule need not search for them. */
    public boolean isFull() {
        return budget.isSpent();
    }

    public void required(Path path, String detail) {
        add(FieldError.required(path.toString(), detail));
    }

    public void required(Path path) {
        required(path, "");
    }

    public void invalid(Path path, String value, String detail) {
        add(FieldError.invalid(path.toString(), quote(value), detail));
    }

    public void invalid(Path path, long value, String detail) {
        add(FieldError.invalid(path.toString(), Long.toString(value), detail));
    }

    public void invalid(Path path, JsonNode value, String detail) {
        add(FieldError.invalid(path.toString(), show(value), detail));
    }

    /** Adds an error for each message of a syntax check. */
    public void invalid(Path path, String value, List<String> messages) {
        for (String message : messages) {
            invalid(path, value, message);
        }
    }

    public void notSupported(Path path, String value, List<String> supported) {
        add(new FieldError(Type.NOT_SUPPORTED, path.toString(), quote(value), supportedValues(supported)));
    }

    public void notSupported(Path path, JsonNode value, List<String> supported) {
        add(new FieldError(Type.NOT_SUPPORTED, path.toString(), show(value), supportedValues(supported)));
    }

    public void duplicate(Path path, String value) {
        add(FieldError.duplicate(path.toString(), quote(value)));
    }

    public void duplicate(Path path, JsonNode value, String detail) {
        add(new FieldError(Type.DUPLICATE, path.toString(), show(value), detail));
    }

    public void notFound(Path path, String value) {
        notFound(path, value, "");
    }

    public void notFound(Path path, String value, String detail) {
        add(new FieldError(Type.NOT_FOUND, path.toString(), quote(value), detail));
    }

    public void forbidden(Path path, String detail) {
        add(FieldError.forbidden(path.toString(), detail));
    }

    public void tooLong(Path path, int limitBytes) {
        add(new FieldError(Type.TOO_LONG, path.toString(), null, "may not be more than " + limitBytes + " bytes"));
    }

    /** Adds an error for a list with too many elements. */
    public void tooMany(Path path, int count, int limit) {
        add(new FieldError(
                Type.TOO_MANY, path.toString(), Integer.toString(count), "must have at most " + limit + " items"));
    }

    /** Adds an error if the value of {@code field} is negative. */
    public void nonNegative(Path parent, JsonNode node, String field) {
        long value = Fields.number(node, field);
        if (value < 0) {
            invalid(parent.child(field), value, NEGATIVE);
        }
    }

    public void inRange(Path path, long value, long low, long high) {
        if (value < low || value > high) {
            invalid(path, value, rangeMessage(low, high));
        }
    }

    public static String rangeMessage(long low, long high) {
        return "must be between " + low + " and " + high + ", inclusive";
    }

    private void add(FieldError error) {
        if (list == null) {
            list = new ArrayList<>();
        }
        count++;
        if (budget.take(error.length())) {
            list.add(error);
        }
    }

    private static String supportedValues(List<String> supported) {
        return "supported values: " + supported.stream().map(Errors::quote).collect(Collectors.joining(", "));
    }

    /** A text in quotes. */
    public static String quote(String value) {
        StringBuilder quoted = new StringBuilder(value.length() + 2).append('"');
        JsonStringEncoder.getInstance().quoteAsString(value, quoted);
        return quoted.append('"').toString();
    }

    private String show(JsonNode value) {
        return value.isMissingNode() || isFull() ? "null" : value.toString();
    }
}
