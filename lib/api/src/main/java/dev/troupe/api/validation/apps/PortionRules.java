package dev.troupe.api.validation.apps;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;

/** Rules for limits of updates: a number of pods, or a percentage of all. */
final class PortionRules {
    private PortionRules() {}

    /** Neither negative nor malformed. */
    static void check(JsonNode value, Path path, Errors errors) {
        if (value.isTextual()) {
            errors.invalid(path, value.textValue(), Names.percent(value.textValue()));
        } else if (value.asLong(0) < 0) {
            errors.invalid(path, value, Errors.NEGATIVE);
        }
    }

    static void atMostAll(JsonNode value, Path path, Errors errors) {
        if (percent(value) > 100) {
            errors.invalid(path, value, "must not be greater than 100%");
        }
    }

    /** A malformed text is not zero: {@link #check} reports it. */
    static boolean isZero(JsonNode value) {
        return value.isTextual() ? percent(value) == 0 : value.asLong(0) == 0;
    }

    /** The number before the percent sign, -1 if the value is no percentage. */
    private static int percent(JsonNode value) {
        if (!value.isTextual() || !Names.percent(value.textValue()).isEmpty()) {
            return -1;
        }
        String digits = value.textValue().substring(0, value.textValue().length() - 1);
        try {
            return Integer.parseInt(digits);
        } catch (NumberFormatException e) {
            return Integer.MAX_VALUE;
        }
    }
}
