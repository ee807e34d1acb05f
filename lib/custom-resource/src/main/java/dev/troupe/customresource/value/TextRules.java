package dev.troupe.customresource.value;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.re2j.PatternSyntaxException;
import dev.troupe.api.Failures;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.Path;
import dev.troupe.expression.PatternCache;
import dev.troupe.expression.SafeRegex;
import dev.troupe.expression.format.TextFormats;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Limits of texts: {@code maxLength}, {@code minLength}, {@code pattern} and {@code format}. */
final class TextRules {
    private final long maxLength;
    private final long minLength;
    private final String pattern;
    private final String syntaxError;
    private final String format;
    private final TextFormats.@Nullable Format check;

    private static final TextRules NONE = new TextRules(Json.object(), "");
    private static final List<String> FIELDS = List.of("maxLength", "minLength", "pattern");

    /** Most schemas have no such limits, and share one object. */
    static TextRules of(JsonNode schema, String format) {
        return !format.isEmpty() || FIELDS.stream().anyMatch(schema::has) ? new TextRules(schema, format) : NONE;
    }

    private TextRules(JsonNode schema, String format) {
        maxLength = schema.path("maxLength").asLong(Long.MAX_VALUE);
        minLength = schema.path("minLength").asLong(0);
        pattern = Json.text(schema, "pattern");
        String error = "";
        try {
            // Not kept: a schema may have thousands, each far larger than its text.
            SafeRegex.compile(pattern);
        } catch (PatternSyntaxException e) {
            error = ", but pattern is invalid: " + Failures.text(e);
        }
        syntaxError = error;
        this.format = format;
        check = TextFormats.find(format);
    }

    void check(String text, Path place, ValidationResult findings) {
        String quoted = "";
        String problem = "";
        // A character of Go may be two of Java.
        long length = text.length() > minLength && text.length() <= maxLength
                ? text.length()
                : text.codePointCount(0, text.length());
        if (length > maxLength) {
            String unit = maxLength == 1 ? " byte" : " bytes";
            findings.add(new FieldError(
                    FieldError.Type.TOO_LONG, place.field(), null, "may not be more than " + maxLength + unit));
        } else if (length < minLength) {
            problem = " in body should be at least " + minLength + " chars long";
        } else if (!syntaxError.isEmpty() || !pattern.isEmpty() && !PatternCache.matches(text, pattern)) {
            problem = " in body should match '" + pattern + syntaxError + "'";
        }
        if (!problem.isEmpty()) {
            quoted = GoValues.quote(text);
            findings.invalid(place, quoted, place + problem);
        }
    }

    boolean hasFormat() {
        return check != null;
    }

    void format(String text, Path place, ValidationResult findings) {
        if (check != null && !check.accepts(text)) {
            String quoted = GoValues.quote(text);
            findings.add(new FieldError(
                    FieldError.Type.TYPE_INVALID,
                    place.field(),
                    quoted,
                    place + " in body must be of type " + format + ": " + quoted));
        }
    }
}
