package dev.troupe.customresource.value;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Writes values as Go does, for messages that must equal those of Kubernetes. */
public final class GoValues {
    private static final int MIN_PLAIN_EXPONENT = -4;
    private static final int MAX_PLAIN_EXPONENT = 21;
    private static final int MAX_PLAIN_EXPONENT_IN_RULES = 6;

    private GoValues() {}

    /** A value as errors show it: texts in quotes, objects with sorted fields. */
    public static String show(JsonNode value) {
        if (value.isNumber()) {
            return isInteger(value) ? Long.toString(value.longValue()) : number(value.doubleValue());
        }
        if (value.isObject()) {
            List<String> fields = new ArrayList<>(value.size());
            value.properties().stream()
                    .sorted(Map.Entry.comparingByKey())
                    .forEach(field -> fields.add(quote(field.getKey()) + ':' + show(field.getValue())));
            return '{' + String.join(",", fields) + '}';
        }
        if (value.isArray()) {
            return '['
                    + String.join(",", value.valueStream().map(GoValues::show).toList())
                    + ']';
        }
        return value.isMissingNode() ? "null" : value.toString();
    }

    /** A part of an object or list. Go escapes the special characters of HTML there. */
    public static String inside(JsonNode value) {
        String shown = show(value);
        return value.isTextual()
                ? shown.replace("<", "\\u003c").replace(">", "\\u003e").replace("&", "\\u0026")
                : shown;
    }

    public static String quote(String text) {
        return TextNode.valueOf(text).toString();
    }

    /** Whether Kubernetes reads the number as an integer: it has no fraction or exponent, and 64 bits are enough. */
    public static boolean isInteger(JsonNode value) {
        return value.isIntegralNumber() && value.canConvertToLong();
    }

    /** A floating-point number with as few digits as possible. */
    static String number(double value) {
        return number(value, MAX_PLAIN_EXPONENT);
    }

    /** As {@link #number(double)}, as the function {@code string} of rules writes it. */
    public static String text(double value) {
        return number(value, MAX_PLAIN_EXPONENT_IN_RULES);
    }

    private static String number(double value, int maxPlainExponent) {
        if (value == 0 || Double.isNaN(value) || Double.isInfinite(value)) {
            return value == 0 ? "0" : Double.toString(value);
        }
        BigDecimal digits = new BigDecimal(Double.toString(value)).stripTrailingZeros();
        int exponent = digits.precision() - digits.scale() - 1;
        if (exponent >= MIN_PLAIN_EXPONENT && exponent < maxPlainExponent) {
            return digits.toPlainString();
        }
        String text = digits.unscaledValue().abs().toString();
        String fraction = text.length() == 1 ? "" : '.' + text.substring(1);
        String power = (exponent < 0 ? "-" : "+") + (Math.abs(exponent) < 10 ? "0" : "") + Math.abs(exponent);
        return (value < 0 ? "-" : "") + text.charAt(0) + fraction + 'e' + power;
    }
}
