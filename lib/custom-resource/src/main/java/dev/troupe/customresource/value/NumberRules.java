package dev.troupe.customresource.value;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.validation.common.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Limits of numbers: the range of their format, {@code maximum}, {@code minimum} and {@code multipleOf}. */
final class NumberRules {
    private final String type;
    private final String format;
    private final @Nullable Double multipleOf;
    private final @Nullable Double maximum;
    private final @Nullable Double minimum;
    private final boolean belowMaximum;
    private final boolean aboveMinimum;

    private static final List<String> FIELDS = List.of("multipleOf", "maximum", "minimum");
    /** Without limits, by type and format. */
    private static final Map<String, NumberRules> UNLIMITED = new ConcurrentHashMap<>();

    /**
     * Most schemas have no limits, and share a few objects.
     *
     * @param type {@code integer}, {@code number}, or empty if both integers and other values are allowed
     * @param format a known one, or empty
     */
    static NumberRules of(JsonNode schema, String type, String format) {
        return FIELDS.stream().anyMatch(schema::has)
                ? new NumberRules(schema, type, format)
                : UNLIMITED.computeIfAbsent(type + ':' + format, _ -> new NumberRules(schema, type, format));
    }

    private NumberRules(JsonNode schema, String type, String format) {
        this.type = type;
        this.format = format;
        multipleOf = number(schema, "multipleOf");
        maximum = number(schema, "maximum");
        minimum = number(schema, "minimum");
        belowMaximum = schema.path("exclusiveMaximum").asBoolean();
        aboveMinimum = schema.path("exclusiveMinimum").asBoolean();
    }

    private static @Nullable Double number(JsonNode schema, String field) {
        return schema.path(field).isNumber() ? schema.path(field).doubleValue() : null;
    }

    void check(JsonNode value, Path place, ValidationResult findings) {
        if (!GoValues.isInteger(value) || !format.isEmpty()) {
            inRange(value.doubleValue(), "Checked", place, findings);
        }
        if (multipleOf != null) {
            multiple(value, multipleOf, place, findings);
        }
        if (minimum != null) {
            minimum(value, minimum, place, findings);
        }
        if (maximum != null) {
            maximum(value, maximum, place, findings);
        }
    }

    /** Checks that the type of the schema has such a number; also for its limits, as Kubernetes does. */
    private boolean inRange(double value, String what, Path place, ValidationResult findings) {
        boolean good = switch (type) {
            case "integer" ->
                value == Math.rint(value)
                        && (format.equals("int32") ? (int) value == value : Math.abs(value) <= Long.MAX_VALUE);
            case "number" -> !format.equals("float") || !Float.isInfinite((float) value);
            default -> true;
        };
        if (!good) {
            String kind = format.isEmpty() ? type + " (default format)" : type + " with format " + format;
            findings.general(what + " value must be of type " + kind + " in " + place);
        }
        return good;
    }

    private void multiple(JsonNode value, double factor, Path place, ValidationResult findings) {
        boolean good;
        if (inRange(factor, "MultipleOf", place, findings) && GoValues.isInteger(value)) {
            long whole = (long) factor;
            good = whole > 0 && value.longValue() % whole == 0;
        } else {
            double quotient = factor < 1 ? 1 / factor * value.doubleValue() : value.doubleValue() / factor;
            good = isWhole(quotient);
        }
        if (!good) {
            invalid(value, "should be a multiple of ", factor, place, findings);
        }
    }

    /** Whether this is an integer except for the errors of floating-point arithmetic. */
    static boolean isWhole(double value) {
        double rounded = Math.rint(value);
        double difference = Math.abs(value - rounded);
        return value == rounded || difference / Math.max(Math.abs(value), Math.abs(rounded)) < 1e-9;
    }

    private void maximum(JsonNode value, double limit, Path place, ValidationResult findings) {
        int order = compare(value, limit, inRange(limit, "Maximum boundary", place, findings));
        if (order > 0 || belowMaximum && order == 0) {
            String words = belowMaximum ? "should be less than " : "should be less than or equal to ";
            invalid(value, words, limit, place, findings);
        }
    }

    private void minimum(JsonNode value, double limit, Path place, ValidationResult findings) {
        int order = compare(value, limit, inRange(limit, "Minimum boundary", place, findings));
        if (order < 0 || aboveMinimum && order == 0) {
            String words = aboveMinimum ? "should be greater than " : "should be greater than or equal to ";
            invalid(value, words, limit, place, findings);
        }
    }

    private static int compare(JsonNode value, double limit, boolean exact) {
        return exact && GoValues.isInteger(value)
                ? Long.compare(value.longValue(), (long) limit)
                : Double.compare(value.doubleValue(), limit);
    }

    private static void invalid(JsonNode value, String words, double limit, Path place, ValidationResult findings) {
        String shown = GoValues.isInteger(value) ? Long.toString((long) limit) : GoValues.number(limit);
        findings.invalid(place, GoValues.show(value), place + " in body " + words + shown);
    }
}
