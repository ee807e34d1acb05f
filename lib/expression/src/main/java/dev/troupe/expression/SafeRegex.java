package dev.troupe.expression;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;

/**
 * Compiles the regular expressions of users. RE2/J matches in linear time, but has no limits of its own: a short expression can
 * exhaust the heap or the stack, or never finish compiling. So this estimates the cost first, and leaves errors of syntax to RE2/J.
 */
public final class SafeRegex {
    /** Starts the description of every refusal that is not about syntax. */
    public static final String REFUSED = "expression too expensive: ";

    private static final int MAX_SIZE = 20_000;
    /** Threads have stacks of 512 KiB. */
    private static final int MAX_BRANCHES = 2_000;
    /** Each state of the matcher has room for all groups. */
    private static final int MAX_SIZE_BY_GROUPS = 2_000_000;

    /** RE2/J searches for ever for the other cases of these old Cyrillic letters. */
    private static final int FIRST_ENDLESS = 0x1c80;

    private static final int LAST_ENDLESS = 0x1c88;
    /** RE2/J does not search in a range from A to this. */
    private static final int LAST_WITH_CASE = 0x1044f;

    private static final int CLASS = -1;
    private static final java.util.regex.Pattern REPEAT =
            java.util.regex.Pattern.compile("(?:[*+?]|\\{(0|[1-9][0-9]{0,8})(?:,(0|[1-9][0-9]{0,8})?)?})\\??");
    private static final java.util.regex.Pattern OPENING =
            java.util.regex.Pattern.compile("\\((?:\\?P?<\\w*>|\\?([a-zA-Z]*+)[a-zA-Z-]*[:)])?");
    private static final java.util.regex.Pattern CHARACTER =
            java.util.regex.Pattern.compile("(?s)\\\\x\\{0*(\\p{XDigit}{1,6})}|\\\\x(\\p{XDigit}{2})|\\\\([0-7]{1,3})"
                    + "|(\\\\[pP](?:\\{[\\w^]*}|.))|(\\\\[dDsSwW])|\\\\?(.)");
    private static final java.util.regex.Pattern NAMED_CLASS = java.util.regex.Pattern.compile("\\[:\\^?[a-z]+:]");

    /**
     * @param size characters and operators, once counts are written out
     * @param branches at least the steps that the matcher may take without reading; each is a frame of its stack
     */
    private record Cost(long size, long branches) {
        static final Cost NONE = new Cost(0, 0);
        static final Cost LETTER = new Cost(1, 0);
        static final Cost BRANCH = new Cost(1, 1);

        Cost plus(Cost other) {
            return new Cost(size + other.size, branches + other.branches);
        }
    }

    private final String text;
    private final Deque<Cost> outer = new ArrayDeque<>();
    /** Of the open group, without {@link #last}, which is what an operator would repeat. */
    private Cost before = Cost.NONE;

    private Cost last = Cost.NONE;
    private int position;
    private int groups;
    /** For large classes, which repeats share. */
    private long tables;
    /** From the first flag on, also beyond its group. */
    private boolean ignoresCase;

    private SafeRegex(String text) {
        this.text = text;
    }

    /** @throws PatternSyntaxException if it is invalid or too expensive */
    public static Pattern compile(String text) {
        new SafeRegex(text).check();
        try {
            return Pattern.compile(text);
        } catch (StackOverflowError e) {
            // The parser also nests the common beginnings of alternatives. It changes nothing that is shared.
            PatternSyntaxException refusal = refusal("it nests too deeply");
            refusal.initCause(e);
            throw refusal;
        }
    }

    private void check() {
        require(text.length() <= MAX_SIZE, "it has more than 20,000 characters");
        while (position < text.length()) {
            next();
            Cost cost = before.plus(last);
            require(cost.size() + tables <= MAX_SIZE, "it is too large once its counts are written out");
            require(cost.branches() <= MAX_BRANCHES, "it has too many groups, alternatives and optional parts");
            require(cost.size() * groups <= MAX_SIZE_BY_GROUPS, "it has too many groups for its size");
        }
    }

    private void next() {
        char first = text.charAt(position);
        Matcher repeat = at(REPEAT);
        if (repeat.lookingAt()) {
            position = repeat.end();
            String maxRepeats = repeat.group(2) == null ? repeat.group(1) : repeat.group(2);
            long count = maxRepeats == null ? 1 : Math.max(1, Long.parseLong(maxRepeats));
            last = new Cost(last.size() * count + 1, last.branches() == 0 ? 1 : (last.branches() + 1) * count);
        } else if (first == '(') {
            open();
        } else if (first == ')' && !outer.isEmpty()) {
            position++;
            last = before.plus(last).plus(new Cost(2, 2));
            before = outer.pop();
        } else if (first == '[') {
            characterClass();
        } else if (text.startsWith("\\Q", position)) {
            int end = text.indexOf("\\E", position);
            text.substring(position + 2, end < 0 ? text.length() : end)
                    .codePoints()
                    .forEach(letter -> add(letter, Cost.LETTER));
            position = end < 0 ? text.length() : end + 2;
        } else {
            int letter = character();
            boolean empty = (first == '\\' ? "AbBz" : "|^$").indexOf(letter) >= 0;
            add(letter, empty ? Cost.BRANCH : Cost.LETTER);
        }
    }

    private void open() {
        Matcher opening = take(OPENING);
        String flags = opening.group(1);
        ignoresCase |= flags != null && flags.contains("i");
        groups += flags == null ? 1 : 0;
        if (!opening.group().endsWith(")")) {
            outer.push(before.plus(last));
            before = Cost.NONE;
            last = Cost.NONE;
        }
    }

    private void characterClass() {
        position += text.startsWith("[^", position) ? 2 : 1;
        int start = position;
        while (position < text.length() && (position == start || text.charAt(position) != ']')) {
            if (at(NAMED_CLASS).lookingAt()) {
                take(NAMED_CLASS);
                continue;
            }
            int low = character();
            int high = low;
            if (low != CLASS
                    && text.startsWith("-", position)
                    && position + 1 < text.length()
                    && text.charAt(position + 1) != ']') {
                position++;
                high = character();
            }
            range(low, high);
        }
        position++;
        add(CLASS, Cost.LETTER);
    }

    /** Reads one character or escape. For escapes such as {@code \n} it gives the letter. */
    private int character() {
        Matcher found = take(CHARACTER);
        String hex = found.group(1) == null ? found.group(2) : found.group(1);
        if (hex != null) {
            return Integer.parseInt(hex, 16);
        }
        if (found.group(3) != null) {
            return Integer.parseInt(found.group(3), 8);
        }
        tables += found.group(4) == null ? 0 : 50;
        return found.group(6) == null ? CLASS : found.group(6).codePointAt(0);
    }

    private void add(int letter, Cost cost) {
        range(letter, letter);
        before = before.plus(last);
        last = cost;
    }

    private void range(int low, int high) {
        if (ignoresCase && (low > 'A' || high < LAST_WITH_CASE)) {
            require(high < FIRST_ENDLESS || low > LAST_ENDLESS, "it ignores the case of U+1C80 to U+1C88");
            tables += Math.max(0, Math.min(high, LAST_WITH_CASE) - low) / 100;
        }
    }

    private Matcher at(java.util.regex.Pattern token) {
        return token.matcher(text).region(position, text.length());
    }

    private Matcher take(java.util.regex.Pattern token) {
        Matcher found = at(token);
        if (!found.lookingAt()) {
            throw new IllegalStateException("no " + token + " at " + position);
        }
        position = found.end();
        return found;
    }

    private static void require(boolean good, String cause) {
        if (!good) {
            throw refusal(cause);
        }
    }

    private static PatternSyntaxException refusal(String cause) {
        return new PatternSyntaxException(REFUSED + cause);
    }
}
