package dev.troupe.expression;

import com.google.re2j.Pattern;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Keeps the regular expressions of rules and schemas: to compile one takes longer than to use it. */
public final class PatternCache {
    /** In instructions, of about 100 bytes each. Patterns may come from the values of objects, and would fill the memory. */
    private static final int MAX_WEIGHT = 300_000;

    private static final AtomicLong WEIGHT = new AtomicLong();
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
        Pattern pattern = SafeRegex.compile(regex);
        // Groups enlarge the states of the matcher, and Unicode classes have tables.
        long weight = pattern.programSize() * (1L + pattern.groupCount() / 8)
                + regex.length() * (regex.contains("\\p") || regex.contains("\\P") ? 20L : 1L);
        if (WEIGHT.addAndGet(weight) > MAX_WEIGHT) {
            WEIGHT.set(weight);
            PATTERNS.clear();
        }
        PATTERNS.put(regex, pattern);
        return pattern;
    }
}
