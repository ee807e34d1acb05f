package dev.troupe.api.validation.common;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** Validates references of autoscalers to other objects: kind, name and API version. */
public final class ObjectReferenceRules {
    private ObjectReferenceRules() {}

    public static void check(JsonNode reference, Path path, Errors errors) {
        for (String field : List.of("kind", "name")) {
            String value = Fields.text(reference, field);
            if (value.isEmpty()) {
                errors.required(path.child(field));
            } else {
                errors.invalid(path.child(field), value, Names.pathSegment(value));
            }
        }
    }

    /** @param core whether the object may be in the core group */
    public static void version(JsonNode reference, boolean core, Path path, Errors errors) {
        String version = Fields.text(reference, "apiVersion");
        int slash = version.indexOf('/');
        if (slash >= 0 && version.indexOf('/', slash + 1) >= 0) {
            errors.invalid(path.child("apiVersion"), version, "unexpected GroupVersion string: " + version);
        } else if (slash <= 0 && !core) {
            errors.invalid(path.child("apiVersion"), version, "apiVersion must specify API group");
        }
    }
}
