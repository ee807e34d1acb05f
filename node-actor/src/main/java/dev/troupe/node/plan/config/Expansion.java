package dev.troupe.node.plan.config;

import dev.troupe.api.WorkLimit;
import java.util.Map;

/** Replaces {@code $(NAME)} in commands, arguments and variables; {@code $$} stands for one dollar sign. */
public final class Expansion {
    private Expansion() {}

    /** An unknown name stays as it is written. */
    public static String expand(String text, Map<String, String> variables) {
        StringBuilder out = new StringBuilder(text.length());
        int i = 0;
        while (i < text.length()) {
            char c = text.charAt(i);
            if (c != '$' || i + 1 == text.length()) {
                out.append(c);
                i++;
                continue;
            }
            char next = text.charAt(i + 1);
            int end = next == '(' ? text.indexOf(')', i + 2) : i;
            WorkLimit.spend((end < 0 ? text.length() : end) - i);
            if (next == '$') {
                out.append('$');
                i += 2;
            } else if (next == '(' && end >= 0) {
                String name = text.substring(i + 2, end);
                String value = variables.getOrDefault(name, "$(" + name + ")");
                WorkLimit.keep(value); // each variable may double the one before it
                out.append(value);
                i = end + 1;
            } else {
                out.append(c).append(next);
                i += 2;
            }
        }
        return out.toString();
    }
}
