package dev.troupe.protocol.time;

import java.time.Duration;
import java.time.Instant;

/** Limits durations from objects, which may have any length, to what timers and timestamps can represent. */
public final class DurationLimits {
    /**
     * Longer delays are not needed: the receiver of the timer checks the time and sets the next one. Pekko refuses
     * delays of more than 2^31 ticks, which are 497 days.
     */
    public static final Duration LONGEST_DELAY = Duration.ofDays(1);

    /** 68 years, in seconds. The sum with any current time is valid in RFC 3339. */
    public static final long LONGEST_SECONDS = Integer.MAX_VALUE;

    private DurationLimits() {}

    /** The delay, at least zero and at most {@link #LONGEST_DELAY}. */
    public static Duration delay(Duration wanted) {
        if (wanted.isNegative()) {
            return Duration.ZERO;
        }
        return wanted.compareTo(LONGEST_DELAY) > 0 ? LONGEST_DELAY : wanted;
    }

    /** The delay from {@code now} until {@code then}, with the limits of {@link #delay(Duration)}. */
    public static Duration delay(Instant now, Instant then) {
        return delay(Duration.between(now, then));
    }

    /**
     * The number of seconds, at most {@link #LONGEST_SECONDS}. Negative numbers stay: their meaning depends on the
     * caller.
     */
    public static long seconds(long wanted) {
        return Math.min(wanted, LONGEST_SECONDS);
    }
}
