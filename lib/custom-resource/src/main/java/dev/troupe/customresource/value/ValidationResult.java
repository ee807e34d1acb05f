package dev.troupe.customresource.value;

import dev.troupe.api.FieldError;
import dev.troupe.api.MessageBudget;
import dev.troupe.api.validation.common.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The errors that a schema found in a value, and how many of its checks the value passed. */
public final class ValidationResult {
    private @Nullable List<FieldError> errors;
    /** The same errors, to find duplicates fast. */
    private final Set<FieldError> known = new HashSet<>(0);

    private int matches;
    private long chars;

    /** Counts a passed check. Among alternatives that all fail, the one with the most is reported. */
    void match() {
        matches++;
    }

    int matches() {
        return matches;
    }

    int size() {
        return errors == null ? 0 : errors.size();
    }

    boolean isEmpty() {
        return size() == 0;
    }

    void add(FieldError error) {
        if (errors == null) {
            errors = new ArrayList<>();
        }
        if (chars < MessageBudget.MAX_CHARS && known.add(error)) {
            chars += error.length();
            errors.add(error);
        }
    }

    void add(ValidationResult others) {
        matches += others.matches;
        others.toList().forEach(this::add);
    }

    void invalid(Path place, String value, String detail) {
        add(FieldError.invalid(place.field(), value, detail));
    }

    /** An error that Kubernetes reports without a path. */
    void general(String detail) {
        add(FieldError.invalid(Path.ROOT.field(), "\"\"", detail));
    }

    /** Forgets all errors after the first {@code size}. */
    void keepFirst(int size) {
        if (errors != null) {
            List<FieldError> forgotten = errors.subList(size, errors.size());
            forgotten.forEach(known::remove);
            chars -= forgotten.stream().mapToLong(FieldError::length).sum();
            forgotten.clear();
        }
    }

    public List<FieldError> toList() {
        return errors == null ? List.of() : errors;
    }
}
