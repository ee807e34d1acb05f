package dev.troupe.expression;

import com.google.common.primitives.UnsignedLong;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Inserts values into a text in place of {@code %s}, {@code %d}, {@code %.2f} and the like. */
final class TextFormat {
    private static final Pattern CLAUSE = Pattern.compile("%(?:\\.([0-9]{1,3}))?(.?)", Pattern.DOTALL);
    private static final int DIGITS = 6;
    private static final int BINARY = 2;
    private static final int OCTAL = 8;
    private static final int HEXADECIMAL = 16;

    private TextFormat() {}

    /** @throws IllegalArgumentException if a clause is unknown, or has no value of its type */
    static String format(String text, Collection<?> values) {
        Iterator<?> rest = List.copyOf(values).iterator();
        Matcher clauses = CLAUSE.matcher(text);
        StringBuilder out = new StringBuilder();
        int index = 0;
        while (clauses.find()) {
            String verb = clauses.group(2);
            if (verb.equals("%")) {
                clauses.appendReplacement(out, "%");
                continue;
            }
            if (!rest.hasNext()) {
                throw new IllegalArgumentException("index " + index + " out of range");
            }
            index++;
            int digits = clauses.group(1) == null ? DIGITS : Integer.parseInt(clauses.group(1));
            clauses.appendReplacement(out, Matcher.quoteReplacement(insert(verb, digits, rest.next())));
        }
        return clauses.appendTail(out).toString();
    }

    private static String insert(String verb, int digits, Object value) {
        return switch (verb) {
            case "s" -> text(value);
            case "d" -> whole(value, 10, verb);
            case "b" -> value instanceof Boolean flag ? (flag ? "1" : "0") : whole(value, BINARY, verb);
            case "o" -> whole(value, OCTAL, verb);
            case "x" -> hexadecimal(value, verb);
            case "X" -> hexadecimal(value, verb).toUpperCase(Locale.ROOT);
            case "f", "e" -> fraction(value, digits, verb);
            default ->
                throw new IllegalArgumentException(
                        "could not parse formatting clause: unrecognized formatting clause \"" + verb + '"');
        };
    }

    private static IllegalArgumentException wrongType(String verb) {
        return new IllegalArgumentException("%" + verb + " does not accept a value of this type");
    }

    private static String whole(Object value, int base, String verb) {
        return switch (value) {
            case Long number -> Long.toString(number, base);
            case UnsignedLong number -> number.toString(base);
            default -> throw wrongType(verb);
        };
    }

    private static String hexadecimal(Object value, String verb) {
        return value instanceof String string
                ? HexFormat.of().formatHex(string.getBytes(StandardCharsets.UTF_8))
                : whole(value, HEXADECIMAL, verb);
    }

    private static String fraction(Object value, int digits, String verb) {
        if (!(value instanceof Double number)) {
            throw wrongType(verb);
        }
        return number.isNaN() || number.isInfinite()
                ? number.toString()
                : String.format(Locale.ROOT, "%." + digits + verb, number);
    }

    private static String text(Object value) {
        return switch (value) {
            case Collection<?> list ->
                list.stream().map(TextFormat::quoted).collect(Collectors.joining(", ", "[", "]"));
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(entry -> quoted(entry.getKey()) + ':' + quoted(entry.getValue()))
                        .sorted()
                        .collect(Collectors.joining(", ", "{", "}"));
            case Double number
            when number == Math.rint(number) && !number.isInfinite() -> Long.toString(number.longValue());
            case Duration duration -> seconds(duration);
            case com.google.protobuf.NullValue _ -> "null";
            case dev.cel.common.values.NullValue _ -> "null";
            default -> value.toString();
        };
    }

    private static String seconds(Duration duration) {
        String fraction = duration.getNano() == 0
                ? ""
                : String.format(Locale.ROOT, "%.9f", duration.getNano() / 1e9).substring(1);
        return duration.getSeconds() + fraction.replaceFirst("0+$", "") + "s";
    }

    /** Within lists and maps, texts have quotes. */
    private static String quoted(Object value) {
        return switch (value) {
            case String string -> '"' + string.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
            case Double number -> String.format(Locale.ROOT, "%." + DIGITS + "f", number);
            case Duration duration -> "duration(\"" + seconds(duration) + "\")";
            default -> text(value);
        };
    }
}
