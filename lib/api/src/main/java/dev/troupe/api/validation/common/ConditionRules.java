package dev.troupe.api.validation.common;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Validates lists of Kubernetes' general {@code Condition}. */
public final class ConditionRules {
    private static final List<String> STATUSES = List.of("False", "True", "Unknown");
    private static final int MAX_REASON_BYTES = 1024;
    private static final int MAX_MESSAGE_BYTES = 32 * 1024;
    private static final String REASON_FORMAT = "[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?";
    private static final Pattern REASON = Pattern.compile(REASON_FORMAT);
    private static final String REASON_MESSAGE = Names.regex(
            "a condition reason must start with alphabetic character, optionally followed by a string of alphanumeric"
                    + " characters or '_,:', and must end with an alphanumeric character or '_'",
            REASON_FORMAT,
            "my_name",
            "MY_NAME",
            "MyName",
            "ReasonA,ReasonB",
            "ReasonA:ReasonB");

    private ConditionRules() {}

    public static void check(JsonNode conditions, Path path, Errors errors) {
        Set<String> types = new HashSet<>();
        int i = 0;
        for (JsonNode condition : conditions) {
            Path at = path.index(i++);
            String type = Fields.text(condition, "type");
            if (!types.add(type)) {
                errors.duplicate(at.child("type"), type);
            }
            LabelRules.labelName(type, at.child("type"), errors);
            String status = Fields.text(condition, "status");
            if (!STATUSES.contains(status)) {
                errors.notSupported(at.child("status"), status, STATUSES);
            }
            long generation = Fields.number(condition, "observedGeneration");
            if (generation < 0) {
                errors.invalid(at.child("observedGeneration"), generation, "must be greater than or equal to zero");
            }
            if (!Fields.has(condition, "lastTransitionTime")) {
                errors.required(at.child("lastTransitionTime"));
            }
            reason(Fields.text(condition, "reason"), at.child("reason"), errors);
            if (Sizes.utf8(Fields.text(condition, "message")) > MAX_MESSAGE_BYTES) {
                errors.tooLong(at.child("message"), MAX_MESSAGE_BYTES);
            }
        }
    }

    private static void reason(String reason, Path path, Errors errors) {
        if (reason.isEmpty()) {
            errors.required(path);
            return;
        }
        if (!REASON.matcher(reason).matches()) {
            errors.invalid(path, reason, REASON_MESSAGE);
        }
        if (Sizes.utf8(reason) > MAX_REASON_BYTES) {
            errors.tooLong(path, MAX_REASON_BYTES);
        }
    }
}
