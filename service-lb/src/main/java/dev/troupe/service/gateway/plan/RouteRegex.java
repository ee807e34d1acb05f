package dev.troupe.service.gateway.plan;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

/**
 * Compiles the regular expressions of one route. RE2/J matches in linear time, but has no limits of its own: a short expression can
 * exhaust the heap or the stack of every node, or never finish compiling.
 */
final class RouteRegex {
    private static final int MOST_REPEATS = 255;
    private static final int MOST_GROUPS = 100;
    private static final int MOST_INSTRUCTIONS = 1000;
    private static final int MOST_OF_ROUTE = 20_000;
    /** Only what may be smaller than this is compiled to find its real size. */
    private static final int MOST_ESTIMATED = 20_000;

    private static final Pattern REPEAT = Pattern.compile("\\{(?:[0-9]+,)?([0-9]+),?\\}");
    private static final Pattern IGNORES_CASE = Pattern.compile("\\(\\?[a-zA-Z-]*i");
    private static final Pattern BEYOND_ASCII = Pattern.compile("[^\\x00-\\x7f]|\\\\x\\{");

    private int instructions;

    /** @throws IllegalArgumentException if it is invalid or too expensive */
    Pattern compile(String text) {
        if (IGNORES_CASE.matcher(text).find() && BEYOND_ASCII.matcher(text).find()) {
            // RE2/J searches for ever for the other cases of some letters.
            throw new IllegalArgumentException("a regular expression that ignores case must be ASCII");
        }
        try {
            Pattern pattern = mayBeSmall(text) ? Pattern.compile(text) : null;
            if (pattern == null || pattern.programSize() > MOST_INSTRUCTIONS) {
                throw new IllegalArgumentException("the regular expression is too large");
            }
            instructions += pattern.programSize();
            if (instructions > MOST_OF_ROUTE) {
                throw new IllegalArgumentException("the route's regular expressions are too large together");
            }
            return pattern;
        } catch (PatternSyntaxException invalid) {
            throw new IllegalArgumentException("invalid regular expression: " + invalid.getDescription(), invalid);
        }
    }

    /** Estimates without parsing: a count after a group or a quotation may repeat everything before it. */
    private static boolean mayBeSmall(String text) {
        long size = 0;
        int end = 0;
        for (Matcher repeat = REPEAT.matcher(text); repeat.find(); end = repeat.end()) {
            int count = repeat.group(1).length() > 3 ? Integer.MAX_VALUE : Integer.parseInt(repeat.group(1));
            boolean ofMany = text.startsWith(")", repeat.start() - 1) || text.startsWith("\\E", repeat.start() - 2);
            size += repeat.start() - end;
            size = ofMany ? size * Math.max(1, count) : size + count;
            if (count > MOST_REPEATS || size > MOST_ESTIMATED) {
                return false;
            }
        }
        return text.chars().filter(each -> each == '(').count() <= MOST_GROUPS;
    }
}
