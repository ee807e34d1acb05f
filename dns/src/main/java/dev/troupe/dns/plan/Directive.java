package dev.troupe.dns.plan;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A line of a Corefile with the lines in its braces: a server block, a plugin or an option.
 *
 * @param words at least one
 */
record Directive(Remark.Source source, int line, List<String> words, List<Directive> block) {
    private static final Pattern PLAIN = Pattern.compile("[^\\p{javaWhitespace}#\"][^\\p{javaWhitespace}#]*");

    String name() {
        return words.getFirst();
    }

    List<String> arguments() {
        return words.subList(1, words.size());
    }

    Directive with(List<String> otherWords, List<Directive> otherBlock) {
        return new Directive(source, line, otherWords, otherBlock);
    }

    Remark remark(String text) {
        return new Remark(source, line, text);
    }

    CorefileException error(String text) {
        return new CorefileException(remark(text));
    }

    /** Appends a text from which {@link Corefile} reads the same words. */
    void print(StringBuilder text, String indent) {
        text.append(indent).append(words.stream().map(Directive::quoted).collect(Collectors.joining(" ")));
        if (!block.isEmpty() || indent.isEmpty()) {
            text.append(" {\n");
            block.forEach(inner -> inner.print(text, indent + "  "));
            text.append(indent).append('}');
        }
        text.append('\n');
    }

    private static String quoted(String word) {
        return PLAIN.matcher(word).matches() ? word : '"' + word.replace("\"", "\\\"") + '"';
    }
}
