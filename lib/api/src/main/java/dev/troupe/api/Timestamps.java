package dev.troupe.api;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Kubernetes' times: RFC 3339, whole seconds. */
public final class Timestamps {
    private static final int NANOS_PER_SECOND = 1_000_000_000;
    private static final int THOUSAND = 1000;

    /** Most calls format or parse the present second. */
    private static volatile Formatted latest = new Formatted(0, Instant.EPOCH.toString());

    private record Formatted(long epochSecond, String text) {}

    private Timestamps() {}

    /** Parses a time, and returns null if it is missing or invalid. */
    public static @Nullable Instant parse(String text) {
        if (text.isEmpty()) {
            return null;
        }
        Formatted known = latest;
        if (known.text.equals(text)) {
            return Instant.ofEpochSecond(known.epochSecond);
        }
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            return null;
        }
    }

    public static String format(Instant instant) {
        Formatted known = latest;
        if (known.epochSecond != instant.getEpochSecond()) {
            known = new Formatted(
                    instant.getEpochSecond(),
                    instant.truncatedTo(ChronoUnit.SECONDS).toString());
            latest = known;
        }
        return known.text;
    }

    /** Returns the same text as {@link Instant#toString()}, with the fraction of the second, but much faster. */
    public static String formatExactly(Instant instant) {
        String seconds = format(instant);
        if (instant.getNano() == 0) {
            return seconds;
        }
        int fraction = NANOS_PER_SECOND + instant.getNano(); // the leading 1 keeps the zeros after it
        while (fraction % THOUSAND == 0) {
            fraction /= THOUSAND;
        }
        return seconds.substring(0, seconds.length() - 1)
                + '.'
                + Integer.toString(fraction).substring(1)
                + 'Z';
    }
}
