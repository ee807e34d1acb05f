package dev.troupe.expression.format;

import dev.troupe.api.GoDuration;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the format {@code duration}: Go's texts as {@code 1h30m}, and words as {@code 3 days}. */
public final class DurationTexts {
    private static final Pattern WORDS = Pattern.compile("([0-9]{1,18})\\s*([A-Za-zµ]+)");
    private static final Map<String, Duration> UNITS = Map.ofEntries(
            Map.entry("ns", Duration.ofNanos(1)),
            Map.entry("us", Duration.ofNanos(1_000)),
            Map.entry("µs", Duration.ofNanos(1_000)),
            Map.entry("μs", Duration.ofNanos(1_000)),
            Map.entry("ms", Duration.ofMillis(1)),
            Map.entry("s", Duration.ofSeconds(1)),
            Map.entry("m", Duration.ofMinutes(1)),
            Map.entry("h", Duration.ofHours(1)),
            Map.entry("hr", Duration.ofHours(1)),
            Map.entry("d", Duration.ofDays(1)),
            Map.entry("w", Duration.ofDays(7)),
            Map.entry("wk", Duration.ofDays(7)));
    private static final List<Map.Entry<String, Duration>> STEMS = List.of(
            Map.entry("nano", Duration.ofNanos(1)),
            Map.entry("micro", Duration.ofNanos(1_000)),
            Map.entry("milli", Duration.ofMillis(1)),
            Map.entry("sec", Duration.ofSeconds(1)),
            Map.entry("min", Duration.ofMinutes(1)),
            Map.entry("hour", Duration.ofHours(1)),
            Map.entry("day", Duration.ofDays(1)),
            Map.entry("week", Duration.ofDays(7)));

    private DurationTexts() {}

    static boolean isValid(String text) {
        try {
            parse(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Whether the text is a duration of Go, without words. */
    public static boolean isGo(String text) {
        try {
            GoDuration.parse(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** @throws IllegalArgumentException if the text is no duration */
    public static Duration parse(String text) {
        if (isGo(text)) {
            return GoDuration.parse(text);
        }
        try {
            Matcher words = WORDS.matcher(text);
            boolean found =
                    words.results().anyMatch(part -> !unit(part.group(2)).isZero());
            if (found) {
                return sum(words.reset());
            }
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException("the duration " + text + " is too long", e);
        }
        throw new IllegalArgumentException("unable to parse " + text + " as duration");
    }

    private static Duration sum(Matcher parts) {
        Duration sum = Duration.ZERO;
        while (parts.find()) {
            Duration unit = unit(parts.group(2));
            sum = sum.plus(unit.multipliedBy(Long.parseLong(parts.group(1))));
        }
        return sum;
    }

    /** The length of a unit, zero if there is none of that name. */
    private static Duration unit(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        Duration exact = UNITS.get(lower);
        if (exact != null) {
            return exact;
        }
        return STEMS.stream()
                .filter(stem -> lower.startsWith(stem.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(Duration.ZERO);
    }
}
