package dev.troupe.apicommands.token;

import dev.troupe.api.GoDuration;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** How long a token is valid, in Go's notation as in kubeadm: {@code 24h0m0s}, {@code 30m}, {@code 0}. */
public final class TimeToLive {
    private static final String USAGE = "a duration is written as 24h, 30m or 90s, or 0: ";

    private TimeToLive() {}

    /** @return zero for tokens that never expire */
    public static Duration parse(String text) {
        Duration duration;
        try {
            duration = GoDuration.parse(text);
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(USAGE + text, invalid);
        }
        if (duration.isNegative()) {
            throw new IllegalArgumentException(USAGE + text);
        }
        return duration;
    }

    /** When it expires, null for never. */
    public static @Nullable Instant end(Duration timeToLive, Instant now) {
        return timeToLive.isZero() ? null : now.plus(timeToLive);
    }

    /** The remaining time, as {@code kubeadm token list} shows it. */
    public static String left(@Nullable Instant end, Instant now) {
        if (end == null) {
            return "<forever>";
        }
        Duration left = Duration.between(now, end);
        if (left.isNegative() || left.isZero()) {
            return "<expired>";
        }
        if (left.toHours() > 0) {
            return left.toHours() + "h";
        }
        return left.toMinutes() > 0 ? left.toMinutes() + "m" : left.toSeconds() + "s";
    }
}
