package dev.troupe.customresource.cel;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Names of fields in rules: {@code x-y} is {@code x__dash__y}, since a rule would read a subtraction.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/cel/#escaping">Escaping</a>
 */
final class FieldNames {
    private static final Set<String> RESERVED = Set.of(
            "true",
            "false",
            "null",
            "in",
            "as",
            "break",
            "const",
            "continue",
            "else",
            "for",
            "function",
            "if",
            "import",
            "let",
            "loop",
            "package",
            "namespace",
            "return",
            "var",
            "void",
            "while");
    private static final Pattern ESCAPABLE = Pattern.compile("[a-zA-Z_./-][a-zA-Z0-9_./-]*");
    private static final Pattern SPECIAL = Pattern.compile("__|[-./]");
    private static final Map<String, String> WORDS =
            Map.of("__", "__underscores__", ".", "__dot__", "-", "__dash__", "/", "__slash__");

    private static final Pattern ESCAPED = Pattern.compile("__(?:underscores|dot|dash|slash)__");
    private static final Map<String, String> CHARACTERS =
            WORDS.entrySet().stream().collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey));

    private FieldNames() {}

    /** The names that a field has in rules; none if it cannot be written there. */
    static List<String> inRules(String field) {
        if (RESERVED.contains(field)) {
            return List.of("__" + field + "__", field);
        }
        if (!ESCAPABLE.matcher(field).matches()) {
            return List.of();
        }
        return List.of(SPECIAL.matcher(field).replaceAll(found -> WORDS.get(found.group())));
    }

    /** The field with that name in rules. */
    static String inObject(String name) {
        if (!name.startsWith("__") && name.indexOf("__") < 0) {
            return name;
        }
        String word = name.length() > 4 && name.endsWith("__") ? name.substring(2, name.length() - 2) : "";
        if (name.startsWith("__") && RESERVED.contains(word)) {
            return word;
        }
        // From left to right: the field x__dot__y is x__underscores__dot__underscores__y.
        return ESCAPED.matcher(name).replaceAll(found -> Matcher.quoteReplacement(CHARACTERS.get(found.group())));
    }
}
