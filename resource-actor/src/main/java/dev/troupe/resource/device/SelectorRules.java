package dev.troupe.resource.device;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Failures;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Path;
import dev.troupe.expression.admission.ExpressionException;
import dev.troupe.expression.device.DeviceSelectors;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compiles the CEL selectors of an object. Those that it had before are not compiled: they may be older than this check. */
final class SelectorRules {
    private final Set<String> stored = new HashSet<>();
    private final Errors errors = new Errors();

    SelectorRules(@Nullable JsonNode before) {
        if (before != null) {
            stored.addAll(before.path("spec").findValuesAsText("expression"));
        }
    }

    List<FieldError> ofClass(JsonNode deviceClass) {
        selectors(deviceClass.path("spec"), Path.SPEC);
        return errors.toList();
    }

    /** @param spec of a claim, or of the claim in a template */
    List<FieldError> ofClaim(JsonNode spec, Path path) {
        int i = 0;
        for (JsonNode request : spec.path("devices").path("requests")) {
            Path at = path.child("devices").child("requests").index(i++);
            selectors(request.path("exactly"), at.child("exactly"));
            int j = 0;
            for (JsonNode alternative : request.path("firstAvailable")) {
                selectors(alternative, at.child("firstAvailable").index(j++));
            }
        }
        return errors.toList();
    }

    private void selectors(JsonNode owner, Path path) {
        int i = 0;
        for (JsonNode selector : owner.path("selectors")) {
            Path at = path.child("selectors").index(i++).child("cel").child("expression");
            String expression = Json.text(selector.path("cel"), "expression");
            if (!stored.contains(expression)) {
                compile(expression, at);
            }
        }
    }

    private void compile(String expression, Path path) {
        try {
            DeviceSelectors.compile(expression);
        } catch (ExpressionException e) {
            errors.invalid(path, expression, Failures.text(e));
        }
    }
}
