package dev.troupe.expression;

import com.google.re2j.Pattern;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps the regular expressions in rules: to compile one takes longer than to use it. */
public final class PatternCache {
    private static final int MAX_PATTERNS = 2_000;

    /** Longer ones may come from the values of objects, and would fill the memory. */
    private static final int MAX_LENGTH = 1_000;

    private static final Map<String, Pattern> PATTERNS = new ConcurrentHashMap<>();

    private PatternCache() {}

    /** Whether a part of a text matches a pattern. */
    public static boolean matches(String text, String regex) {
        return pattern(regex).matcher(text).find();
    }

    static Pattern pattern(String regex) {
        Pattern known = PATTERNS.get(regex);
        if (known != null) {
            return known;
        }
        Pattern pattern = Pattern.compile(regex);
        if (PATTERNS.size() >= MAX_PATTERNS) {
            PATTERNS.clear();
        }
        if (regex.length() <= MAX_LENGTH) {
            PATTERNS.put(regex, pattern);
        }
        return pattern;
    }
}
