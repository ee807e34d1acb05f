package dev.troupe.api;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Kubernetes' times: RFC 3339, whole seconds. */
public final class Timestamps {
    /** Most calls format the present second. */
    private static volatile Formatted latest = new Formatted(0, Instant.EPOCH.toString());

    private record Formatted(long epochSecond, String text) {}

    private Timestamps() {}

    /** Null for a missing or invalid time. */
    public static @Nullable Instant parse(String text) {
        if (text.isEmpty()) {
            return null;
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
}
