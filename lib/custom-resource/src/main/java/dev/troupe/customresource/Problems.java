package dev.troupe.customresource;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.validation.common.Path;
import dev.troupe.customresource.value.GoValues;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Collects the errors of a definition in order. */
public final class Problems {
    private final List<FieldError> errors = new ArrayList<>();

    public void add(FieldError error) {
        errors.add(error);
    }

    public void addAll(List<FieldError> others) {
        errors.addAll(others);
    }

    public void required(Path place, String detail) {
        add(FieldError.required(place.field(), detail));
    }

    public void forbidden(Path place, String detail) {
        add(FieldError.forbidden(place.field(), detail));
    }

    public void invalid(Path place, String value, String detail) {
        add(FieldError.invalid(place.field(), GoValues.quote(value), detail));
    }

    public void invalid(Path place, JsonNode value, String detail) {
        add(FieldError.invalid(place.field(), GoValues.show(value), detail));
    }

    /** Reports the messages of a syntax check as one error; nothing if there are none. */
    public void invalid(Path place, String value, List<String> messages) {
        if (!messages.isEmpty()) {
            invalid(place, value, String.join(",", messages));
        }
    }

    public void notSupported(Path place, String value, List<String> supported) {
        String detail = supported.stream().map(GoValues::quote).collect(Collectors.joining(", "));
        add(new FieldError(
                FieldError.Type.NOT_SUPPORTED, place.field(), GoValues.quote(value), "supported values: " + detail));
    }

    boolean isEmpty() {
        return errors.isEmpty();
    }

    public List<FieldError> toList() {
        return errors;
    }

    /** The errors by their whole messages, where Kubernetes finds them in the random order of a map. */
    public List<FieldError> sorted() {
        return errors.stream().sorted(Comparator.comparing(FieldError::message)).toList();
    }
}
