package dev.troupe.benchmarks.differences;

import java.util.Locale;

/**
 * One difference between the responses to a request.
 *
 * @param request the title of the request
 * @param place where in the response, as a JSON pointer; empty for the whole
 */
record Difference(Category category, String request, String place, String troupe, String kubernetes) {
    enum Category {
        CODES,
        /** Both refuse with the same code, but in other words. */
        MESSAGES,
        OBJECTS,
        TABLES,
        WARNINGS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The line in the report, which the patterns of known differences search. */
    @Override
    public String toString() {
        return category + " | " + request + " | " + place + " | troupe: " + troupe + " | kubernetes: " + kubernetes;
    }
}
