package dev.troupe.api.codec;

import dev.troupe.api.ApiException;

/**
 * Counts the values of a request: scalars, lists and objects. Its bytes do not limit the heap that it needs, because the two
 * bytes of an empty list become about eighty in a tree.
 */
public final class ValueCount {
    /** A request with more values is refused. */
    public static final int MAX = 200_000;

    private long values;

    ValueCount() {}

    /** Counts the values of a JSON text without parsing it. */
    public static int of(byte[] json) {
        int count = 1;
        boolean isInText = false;
        boolean isAfterOpening = false;
        for (int at = 0; at < json.length; at++) {
            byte next = json[at];
            if (isInText) {
                at += next == '\\' ? 1 : 0;
                isInText = next != '"';
            } else if (next > ' ') {
                boolean isFirstChild = isAfterOpening && next != '}' && next != ']';
                count += isFirstChild || next == ',' ? 1 : 0;
                isAfterOpening = next == '{' || next == '[';
                isInText = next == '"';
            }
        }
        return count;
    }

    /** @throws ApiException 413 if a request with so many values is too large */
    public static void check(long values) {
        if (values > MAX) {
            throw ApiException.tooLarge("Request entity too large: limit is " + MAX
                    + " values, which are all strings, numbers, flags, lists and objects together");
        }
    }

    /** @throws ApiException 413 if the request has too many values with these */
    void add(int more) {
        values += more;
        check(values);
    }
}
