package dev.troupe.expression;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A semantic version. Build metadata does not count in comparisons.
 *
 * @param preRelease the identifiers after the dash; empty for a release
 * @see <a href="https://semver.org/">Semantic Versioning</a>
 */
record Semver(long major, long minor, long patch, List<String> preRelease) implements Comparable<Semver> {
    private static final String NUMBER = "(0|[1-9][0-9]{0,17})";
    private static final Pattern VERSION = Pattern.compile(NUMBER + "\\." + NUMBER + "\\." + NUMBER
            + "(?:-((?:0|[1-9][0-9]*|[0-9]*[a-zA-Z-][0-9a-zA-Z-]*)(?:\\.(?:0|[1-9][0-9]*|[0-9]*[a-zA-Z-][0-9a-zA-Z-]*))*))?"
            + "(?:\\+[0-9a-zA-Z-]+(?:\\.[0-9a-zA-Z-]+)*)?");
    private static final Pattern LENIENT = Pattern.compile("v?([0-9]+)(?:\\.([0-9]+))?(?:\\.([0-9]+))?([-+].*)?");
    private static final int LONGEST = 256;

    /** @throws IllegalArgumentException if it is no semantic version */
    static Semver parse(String text) {
        Matcher parts = VERSION.matcher(text);
        if (text.length() > LONGEST || !parts.matches()) {
            throw new IllegalArgumentException("\"" + text + "\" is not a semantic version");
        }
        return new Semver(
                Long.parseLong(parts.group(1)),
                Long.parseLong(parts.group(2)),
                Long.parseLong(parts.group(3)),
                parts.group(4) == null ? List.of() : List.of(parts.group(4).split("\\.")));
    }

    /** As {@link #parse}; also accepts a leading {@code v}, missing numbers and leading zeros. */
    static Semver parseLenient(String text) {
        Matcher parts = LENIENT.matcher(text);
        if (text.length() > LONGEST || !parts.matches()) {
            return parse(text);
        }
        return parse(number(parts.group(1))
                + '.'
                + number(parts.group(2))
                + '.'
                + number(parts.group(3))
                + (parts.group(4) == null ? "" : parts.group(4)));
    }

    private static String number(@Nullable String digits) {
        String plain = digits == null ? "" : digits.replaceFirst("^0+", "");
        return plain.isEmpty() ? "0" : plain;
    }

    @Override
    public int compareTo(Semver other) {
        int numbers = major != other.major
                ? Long.compare(major, other.major)
                : minor != other.minor ? Long.compare(minor, other.minor) : Long.compare(patch, other.patch);
        if (numbers != 0 || preRelease.equals(other.preRelease)) {
            return numbers;
        }
        if (preRelease.isEmpty() || other.preRelease.isEmpty()) {
            return preRelease.isEmpty() ? 1 : -1;
        }
        for (int i = 0; i < Math.min(preRelease.size(), other.preRelease.size()); i++) {
            int order = compareIdentifiers(preRelease.get(i), other.preRelease.get(i));
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(preRelease.size(), other.preRelease.size());
    }

    /** Numbers come before words, and shorter numbers before longer ones. */
    private static int compareIdentifiers(String a, String b) {
        boolean isNumber = isNumber(a);
        if (isNumber != isNumber(b)) {
            return isNumber ? -1 : 1;
        }
        int order = isNumber && a.length() != b.length() ? a.length() - b.length() : a.compareTo(b);
        return Integer.signum(order);
    }

    private static boolean isNumber(String identifier) {
        return identifier.chars().allMatch(c -> c >= '0' && c <= '9');
    }
}
