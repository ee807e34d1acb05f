package dev.troupe.api.validation.common;

import org.jspecify.annotations.Nullable;

/**
 * Checks lists of completion indexes: {@code 1,3-5,7}.
 *
 * @param count the number of indexes; 0 if there is an error
 * @param error null if the list is valid
 */
public record IndexList(long count, @Nullable String error) {

    /** @param completions all indexes must be lower */
    public static IndexList check(String text, long completions) {
        if (text.isEmpty()) {
            return new IndexList(0, null);
        }
        long count = 0;
        long last = -1;
        for (String part : text.split(",", -1)) {
            String[] ends = part.split("-", -1);
            if (ends.length > 2) {
                return failed("the fragment " + Errors.quote(part)
                        + " violates the requirement that an index interval can have at most two parts separated by"
                        + " '-'");
            }
            long previous = last;
            long first = 0;
            for (int i = 0; i < ends.length; i++) {
                if (!ends[i].matches("\\+?[0-9]{1,18}")) {
                    return failed("cannot convert string to integer for index: " + Errors.quote(ends[i]));
                }
                last = Long.parseLong(ends[i]);
                first = i == 0 ? last : first;
                if (last >= completions) {
                    return failed("too large index: " + Errors.quote(ends[i]));
                }
            }
            if (ends.length == 2 && first >= last) {
                return failed("non-increasing order, previous: " + first + ", current: " + last);
            }
            if (previous >= first) {
                return failed("non-increasing order, previous: " + previous + ", current: " + first);
            }
            count += last - first + 1;
        }
        return new IndexList(count, null);
    }

    /** The first index that two lists have in common; -1 if there is none or a list is invalid. */
    public static long common(String one, String other, long completions) {
        if (one.isEmpty()
                || other.isEmpty()
                || check(one, completions).error() != null
                || check(other, completions).error() != null) {
            return -1;
        }
        String[] left = one.split(",", -1);
        String[] right = other.split(",", -1);
        int i = 0;
        int j = 0;
        while (i < left.length && j < right.length) {
            long start = Math.max(end(left[i], false), end(right[j], false));
            if (start <= Math.min(end(left[i], true), end(right[j], true))) {
                return start;
            }
            if (end(left[i], true) < end(right[j], true)) {
                i++;
            } else {
                j++;
            }
        }
        return -1;
    }

    private static long end(String range, boolean last) {
        int dash = range.indexOf('-');
        return Long.parseLong(dash < 0 ? range : last ? range.substring(dash + 1) : range.substring(0, dash));
    }

    private static IndexList failed(String error) {
        return new IndexList(0, error);
    }
}
