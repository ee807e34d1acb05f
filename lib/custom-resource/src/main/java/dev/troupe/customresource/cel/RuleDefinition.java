package dev.troupe.customresource.cel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.customresource.value.GoValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** An entry of {@code x-kubernetes-validations}. */
record RuleDefinition(JsonNode source) {
    private static final List<String> FIELDS =
            List.of("rule", "message", "messageExpression", "reason", "fieldPath", "optionalOldSelf");

    String rule() {
        return Json.text(source, "rule").strip();
    }

    String messageExpression() {
        return Json.text(source, "messageExpression");
    }

    String reason() {
        return Json.text(source, "reason");
    }

    String fieldPath() {
        return Json.text(source, "fieldPath");
    }

    boolean hasOptionalOldSelf() {
        return source.path("optionalOldSelf").asBoolean();
    }

    /** What errors call the rule: its message, or the rule itself. */
    String title() {
        String message = Json.text(source, "message").strip();
        return message.isEmpty() ? rule() : message;
    }

    /** What to tell the client if the value breaks the rule. */
    String message() {
        String message = Json.text(source, "message").strip();
        return message.isEmpty() ? "failed rule: " + rule() : message;
    }

    /** The rule as Kubernetes shows it in errors of a definition. */
    String shown() {
        List<String> fields = new ArrayList<>();
        for (String field : FIELDS) {
            JsonNode value = source.path(field);
            boolean optional = field.equals("reason") || field.equals("optionalOldSelf");
            String shown = value.isMissingNode() && !optional ? "\"\"" : GoValues.inside(value);
            fields.add('"' + field.substring(0, 1).toUpperCase(Locale.ROOT) + field.substring(1) + "\":" + shown);
        }
        return '{' + String.join(",", fields) + '}';
    }
}
