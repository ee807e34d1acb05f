package dev.troupe.apicommands.advice;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A word of a command line, with its quotes.
 *
 * @param field {@code command}, {@code args} or {@code env}
 * @param index of the argument or the variable
 * @param start its offset in that argument or variable
 */
record ShellWord(String field, int index, int start, String text) {
    private static final Pattern TOKEN = Pattern.compile("""
            \\#[^\\n]*+                     # a comment
            | [;&|()] | (?<!\\\\)\\n        # the end of a command
            | (?: \\$\\([^)]*+\\) | "(?:[^"\\\\]|\\\\.)*+" | '[^']*+' | \\\\[^\\n] | [^\\s;&|()"'\\\\] )++
            """, Pattern.COMMENTS | Pattern.DOTALL);

    private static final Pattern SEPARATOR = Pattern.compile("[;&|()\n]");
    private static final Pattern REFERENCE = Pattern.compile("\\$[({]?([\\w.]+)(?::?-[^}]*)?[)}]?");
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");

    /** The words and separators that a shell finds in this text. */
    List<ShellWord> split() {
        return TOKEN.matcher(text)
                .results()
                .filter(token -> !token.group().startsWith("#"))
                .map(token -> new ShellWord(field, index, start + token.start(), token.group()))
                .toList();
    }

    /** The text from an offset on. */
    ShellWord from(int offset) {
        return new ShellWord(field, index, start + offset, text.substring(offset));
    }

    ShellWord unquoted() {
        return QUOTED.matcher(text).matches()
                ? new ShellWord(field, index, start + 1, text.substring(1, text.length() - 1))
                : this;
    }

    boolean endsCommand() {
        return SEPARATOR.matcher(text).matches();
    }

    /** The name in {@code $NAME}, <code>${NAME}</code> or Kubernetes' {@code $(NAME)}. */
    Optional<String> variable() {
        Matcher reference = REFERENCE.matcher(unquoted().text);
        return reference.matches() ? Optional.of(reference.group(1)) : Optional.empty();
    }
}
