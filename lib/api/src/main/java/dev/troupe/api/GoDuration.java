package dev.troupe.api;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Map;

/** Durations in Go's notation, in which Kubernetes reads and prints them: {@code 532ms}, {@code 1.2s}, {@code 1m3.5s}. */
public final class GoDuration {
    private static final int MILLIS_DIGITS = 3;

    /** Go's durations have 64 bits. */
    private static final BigDecimal MAX_NANOS = BigDecimal.valueOf(Long.MAX_VALUE);

    private static final Map<String, Long> UNIT_NANOS = Map.of(
            "ns", 1L,
            "us", 1_000L,
            "µs", 1_000L,
            "μs", 1_000L,
            "ms", 1_000_000L,
            "s", 1_000_000_000L,
            "m", 60_000_000_000L,
            "h", 3_600_000_000_000L);

    private final String text;
    private int at;

    private GoDuration(String text) {
        this.text = text;
    }

    /** Parses a duration. An invalid text causes an {@link IllegalArgumentException} with Go's message. */
    public static Duration parse(String text) {
        return text.equals("0") || text.equals("+0") || text.equals("-0")
                ? Duration.ZERO
                : Duration.ofNanos(new GoDuration(text).nanos());
    }

    private long nanos() {
        boolean negative = text.startsWith("-");
        at = negative || text.startsWith("+") ? 1 : 0;
        if (at == text.length()) {
            throw invalid("invalid duration " + quoted(text));
        }
        BigDecimal sum = BigDecimal.ZERO;
        while (at < text.length()) {
            String number = next(true);
            if (number.isEmpty() || number.equals(".") || number.indexOf('.') != number.lastIndexOf('.')) {
                throw invalid("invalid duration " + quoted(text));
            }
            String unit = next(false);
            if (unit.isEmpty()) {
                throw invalid("missing unit in duration " + quoted(text));
            }
            Long size = UNIT_NANOS.get(unit);
            if (size == null) {
                throw invalid("unknown unit " + quoted(unit) + " in duration " + quoted(text));
            }
            sum = sum.add(new BigDecimal(number).multiply(BigDecimal.valueOf(size)));
            if (sum.compareTo(MAX_NANOS) > 0) {
                throw invalid("invalid duration " + quoted(text));
            }
        }
        long nanos = sum.setScale(0, RoundingMode.DOWN).longValueExact();
        return negative ? -nanos : nanos;
    }

    /** The following characters that are digits and dots, or all others. */
    private String next(boolean number) {
        int from = at;
        while (at < text.length() && "0123456789.".indexOf(text.charAt(at)) >= 0 == number) {
            at++;
        }
        return text.substring(from, at);
    }

    private static String quoted(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    private static IllegalArgumentException invalid(String why) {
        return new IllegalArgumentException("time: " + why);
    }

    /** Formats a duration as Kubernetes' messages do, to the millisecond. */
    public static String text(Duration duration) {
        long millis = duration.toMillis();
        if (millis < 1000) {
            return millis == 0 ? "0s" : millis + "ms";
        }
        long minutes = millis / 60_000;
        String seconds = BigDecimal.valueOf(millis % 60_000, MILLIS_DIGITS)
                        .stripTrailingZeros()
                        .toPlainString()
                + "s";
        return minutes == 0 ? seconds : minutes + "m" + seconds;
    }
}
