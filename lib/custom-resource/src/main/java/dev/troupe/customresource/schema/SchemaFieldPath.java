package dev.troupe.customresource.schema;

import dev.troupe.api.validation.common.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A path in a definition, as {@code .spec.name} or {@code .labels['a']}, and what it leads to.
 *
 * @param place the path as errors show it
 * @param root the first field
 * @param target the schema of the value
 */
public record SchemaFieldPath(
        Path place, String root, @Nullable Structural target) {
    private static final Pattern TOKENS =
            Pattern.compile("'(?:[^'\\\\]|\\\\.)+'|[.\\[\\]]|[^.\\[\\]]+", Pattern.DOTALL);

    /**
     * Follows a path through a schema.
     *
     * @param quoted whether fields may also be in brackets
     * @throws IllegalArgumentException says why the path is wrong
     */
    public static SchemaFieldPath parse(String path, Structural schema, boolean quoted) {
        SchemaFieldPath found = new SchemaFieldPath(Path.ROOT, "", schema);
        Iterator<String> tokens = tokens(path).iterator();
        while (tokens.hasNext()) {
            String token = tokens.next();
            if (token.equals("[")) {
                if (!quoted) {
                    throw new IllegalArgumentException("array notation is not allowed");
                }
                found = found.child(unquoted(next(tokens)));
                String end = next(tokens);
                if (!end.equals("]")) {
                    throw new IllegalArgumentException("expected ] but got " + end);
                }
            } else if (token.equals(".")) {
                found = found.child(next(tokens));
            } else {
                throw new IllegalArgumentException("expected [ or . but got: " + token);
            }
        }
        return found;
    }

    private static List<String> tokens(String path) {
        List<String> tokens = new ArrayList<>();
        Matcher matcher = TOKENS.matcher(path);
        while (matcher.find()) {
            tokens.add(matcher.group());
        }
        return tokens;
    }

    private static String next(Iterator<String> tokens) {
        if (!tokens.hasNext()) {
            throw new IllegalArgumentException("unexpected end of JSON path");
        }
        return tokens.next();
    }

    private static String unquoted(String token) {
        if (token.length() < 2 || !token.startsWith("'") || !token.endsWith("'")) {
            throw new IllegalArgumentException("expected single quoted string but got " + token);
        }
        return token.substring(1, token.length() - 1).replaceAll("\\\\(['\\\\])", "$1");
    }

    private SchemaFieldPath child(String name) {
        Structural next = target == null ? null : target.field(name);
        if (target == null || next == null) {
            throw new IllegalArgumentException("does not refer to a valid field");
        }
        boolean named = !target.properties().isEmpty();
        return new SchemaFieldPath(named ? place.child(name) : place.key(name), root.isEmpty() ? name : root, next);
    }
}
