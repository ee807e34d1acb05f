package dev.troupe.history.blame;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.regex.Pattern;

/** Writes values as YAML. In doubt it uses JSON, which is YAML too. */
final class YamlValues {
    /** A word that begins with a letter, a path, an option, or a quantity such as {@code 100m}. */
    private static final Pattern PLAIN =
            Pattern.compile("(?:[A-Za-z/]|--?[A-Za-z])[-\\w./:=@+]*(?<!:)|\\d+(?:[mkMGT]|[KMGT]i)");

    private static final Pattern OTHER_TYPE = Pattern.compile("(?i)y|n|yes|no|on|off|true|false|null");

    private YamlValues() {}

    static String of(JsonNode value) {
        return value.isTextual() ? of(value.asText()) : value.toString();
    }

    static String of(String text) {
        return PLAIN.matcher(text).matches() && !OTHER_TYPE.matcher(text).matches()
                ? text
                : TextNode.valueOf(text).toString();
    }

    /** Whether a string has several lines, and keeps its meaning if they follow a {@code |}. */
    static boolean isBlock(String text) {
        return text.indexOf('\n') > 0
                && !Character.isWhitespace(text.charAt(0))
                && !text.endsWith("\n\n")
                && text.chars().noneMatch(c -> Character.isISOControl(c) && c != '\n' && c != '\t');
    }
}
