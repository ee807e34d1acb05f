package dev.troupe.apicommands.access;

import java.time.Duration;
import java.time.Instant;

/** How long ago something was, in one unit. */
public final class Ages {
    private Ages() {}

    /** As {@code 35 s ago} or {@code 2 h ago}. */
    public static String ago(Instant time, Instant now) {
        long seconds = Math.max(0, Duration.between(time, now).toSeconds());
        return (seconds < 120 ? seconds + " s" : seconds < 7200 ? seconds / 60 + " min" : seconds / 3600 + " h")
                + " ago";
    }
}
