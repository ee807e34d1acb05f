package dev.troupe.api;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How long an exclusive pod runs on after the lease of its node has ended.
 *
 * @param time how long the pod runs on, or null if the pod is never stopped
 */
public record StopAfter(@Nullable Duration time) {
    /** The annotation of pods; its value is {@code never} or a duration such as {@code 30s}. */
    public static final String ANNOTATION = "troupe.dev/stop-after";

    public static final StopAfter NEVER = new StopAfter(null);
    public static final StopAfter AT_ONCE = new StopAfter(Duration.ZERO);

    /** The rule for the text, as the end of an error message. */
    public static final String RULE = "must be 'never' or a duration that is not negative, such as '30s'";

    /** Parses a time or {@code never}, and returns empty if the text breaks the {@link #RULE}. */
    public static Optional<StopAfter> parse(String text) {
        return text.equals("never")
                ? Optional.of(NEVER)
                : TroupeAnnotations.time(text).map(StopAfter::new);
    }

    /** The value of the annotation. */
    public String text() {
        return time == null ? "never" : GoDuration.text(time);
    }
}
