package dev.troupe.routes;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;

/**
 * The work that regular expressions may do for one request. RE2 needs time in proportion to the expression's size times the
 * text's length, and a user chooses the one, a client the other. For one thread.
 */
public final class RegexBudget {
    private static final long MAX_STEPS = 4_000_000;

    /** Each state of the matcher copies the positions of all groups. This many cost as much as a step. */
    private static final int GROUPS_PER_STEP = 8;

    private long steps;

    /** The budget is used up. */
    public static final class Exhausted extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        Exhausted() {
            super("this request is too long for the regular expressions of its host");
        }
    }

    /**
     * Returns a matcher whose methods throw {@link Exhausted} when the budget is spent. Only the characters that it
     * reads count, so an early mismatch is cheap.
     */
    public Matcher matcher(Pattern pattern, String text) {
        long each = (long) pattern.programSize() * (1 + pattern.groupCount() / GROUPS_PER_STEP);
        return pattern.matcher(new CharSequence() {
            @Override
            public char charAt(int index) {
                steps += each;
                if (steps > MAX_STEPS) {
                    throw new Exhausted();
                }
                return text.charAt(index);
            }

            @Override
            public int length() {
                return text.length();
            }

            @Override
            public CharSequence subSequence(int start, int end) {
                return text.substring(start, end);
            }

            @Override
            public String toString() {
                return text;
            }
        });
    }
}
