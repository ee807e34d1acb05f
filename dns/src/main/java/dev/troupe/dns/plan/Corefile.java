package dev.troupe.dns.plan;

import java.util.ArrayList;
import java.util.List;

/** The syntax of CoreDNS's configuration: lines of words, braces, quotes and comments. */
final class Corefile {
    private static final int MAX_DEPTH = 4;

    private final Remark.Source source;
    private final String text;
    private int position;
    private int line = 1;

    private Corefile(Remark.Source source, String text) {
        this.source = source;
        this.text = text;
    }

    /** @throws CorefileException if braces or quotes do not match */
    static List<Directive> parse(Remark.Source source, String text) {
        return new Corefile(source, text).block(0, 0);
    }

    /** @param opened the line of the opening brace */
    private List<Directive> block(int depth, int opened) {
        List<Directive> directives = new ArrayList<>();
        List<String> words = new ArrayList<>();
        int start = 0;
        int end = 0;
        while (skipBlanks()) {
            int at = line;
            String word = text.charAt(position) == '"' ? quoted() : plain();
            if (word.equals("{")) {
                if (words.isEmpty() || depth == MAX_DEPTH) {
                    throw error(at, "unexpected {");
                }
                directives.add(new Directive(source, start, List.copyOf(words), block(depth + 1, at)));
                words.clear();
                continue;
            }
            // The zones of a server block go on after a comma.
            boolean goesOn = at == end
                    || (depth == 0 && !words.isEmpty() && words.getLast().endsWith(","));
            if (!words.isEmpty() && (word.equals("}") || !goesOn)) {
                directives.add(new Directive(source, start, List.copyOf(words), List.of()));
                words.clear();
            }
            if (word.equals("}")) {
                if (depth == 0) {
                    throw error(at, "unexpected }");
                }
                return directives;
            }
            start = words.isEmpty() ? at : start;
            end = line;
            words.add(word);
        }
        if (depth > 0) {
            throw error(opened, "the { is never closed");
        }
        if (!words.isEmpty()) {
            directives.add(new Directive(source, start, List.copyOf(words), List.of()));
        }
        return directives;
    }

    /** Returns whether a word follows. */
    private boolean skipBlanks() {
        boolean comment = false;
        for (; position < text.length(); position++) {
            char next = text.charAt(position);
            comment = next == '#' || (comment && next != '\n');
            if (next == '\n') {
                line++;
            } else if (!comment && !Character.isWhitespace(next)) {
                return true;
            }
        }
        return false;
    }

    private String plain() {
        int start = position;
        while (position < text.length()
                && !Character.isWhitespace(text.charAt(position))
                && text.charAt(position) != '#') {
            position++;
        }
        return text.substring(start, position);
    }

    /** Only a quote can be escaped. Other backslashes stay, for regular expressions. */
    private String quoted() {
        int opened = line;
        StringBuilder word = new StringBuilder();
        boolean escaped = false;
        while (++position < text.length()) {
            char next = text.charAt(position);
            line += next == '\n' ? 1 : 0;
            if (next == '"' && !escaped) {
                position++;
                return word.toString();
            }
            if (next == '"') {
                word.setLength(word.length() - 1);
            }
            word.append(next);
            escaped = next == '\\' && !escaped;
        }
        throw error(opened, "the quote is never closed");
    }

    private CorefileException error(int at, String why) {
        return new CorefileException(new Remark(source, at, why));
    }
}
