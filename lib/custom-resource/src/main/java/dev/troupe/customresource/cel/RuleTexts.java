package dev.troupe.customresource.cel;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Suppliers;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.Path;
import dev.troupe.customresource.Problems;
import dev.troupe.customresource.schema.SchemaFieldPath;
import dev.troupe.customresource.schema.Structural;
import java.util.List;
import java.util.function.Supplier;

/** Checks the texts in {@code x-kubernetes-validations}, before its expressions are compiled. */
public final class RuleTexts {
    private static final List<String> REASONS =
            List.of("FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired");

    private RuleTexts() {}

    public static void check(JsonNode schema, Path place, Problems problems) {
        JsonNode rules = schema.path("x-kubernetes-validations");
        Supplier<Structural> structure = Suppliers.memoize(() -> Structural.of(schema));
        for (int i = 0; i < rules.size(); i++) {
            Path at = place.child("x-kubernetes-validations").index(i);
            rule(rules.path(i), at, problems);
            fieldPath(rules.path(i), structure, at.child("fieldPath"), problems);
        }
    }

    private static void rule(JsonNode rule, Path place, Problems problems) {
        String text = Json.text(rule, "rule").strip();
        String message = Json.text(rule, "message");
        if (text.isEmpty()) {
            problems.required(place.child("rule"), "rule is not specified");
        } else if (!message.isEmpty() && message.isBlank()) {
            problems.invalid(place.child("message"), message, "must be non-empty if specified");
        } else if (hasBreaks(message.strip())) {
            problems.invalid(place.child("message"), message, "must not contain line breaks");
        } else if (hasBreaks(text) && message.isEmpty()) {
            problems.required(place.child("message"), "message must be specified if rule contains line breaks");
        }
        String messageExpression = Json.text(rule, "messageExpression");
        if (!messageExpression.isEmpty() && messageExpression.isBlank()) {
            problems.required(place.child("messageExpression"), "messageExpression must be non-empty if specified");
        }
        String reason = Json.text(rule, "reason");
        if (rule.hasNonNull("reason") && !REASONS.contains(reason)) {
            problems.notSupported(place.child("reason"), reason, REASONS);
        }
    }

    private static void fieldPath(JsonNode rule, Supplier<Structural> schema, Path place, Problems problems) {
        String path = Json.text(rule, "fieldPath");
        if (path.isEmpty()) {
            return;
        }
        if (path.isBlank()) {
            problems.invalid(place, path, "must be non-empty if specified");
        }
        if (hasBreaks(path)) {
            problems.invalid(place, path, "must not contain line breaks");
        }
        try {
            SchemaFieldPath.parse(path, schema.get(), true);
        } catch (IllegalArgumentException e) {
            problems.invalid(place, path, "must be a valid path");
        }
    }

    private static boolean hasBreaks(String text) {
        return text.indexOf('\n') >= 0 || text.indexOf('\r') >= 0;
    }
}
