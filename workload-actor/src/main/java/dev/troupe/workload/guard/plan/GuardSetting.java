package dev.troupe.workload.guard.plan;

import dev.troupe.api.GoDuration;
import dev.troupe.protocol.object.StoredObject;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The annotation that asks for a guard.
 *
 * @param window how long a change is watched; null if the value is invalid
 */
public record GuardSetting(String value, @Nullable Duration window) {
    public static final String ANNOTATION = "troupe.dev/guard";

    /** Helm waits for five minutes by default, and a rollout must fit in too. */
    private static final Duration USUAL = Duration.ofMinutes(2);

    private static final Duration SHORTEST = Duration.ofSeconds(30);
    private static final Duration LONGEST = Duration.ofHours(24);
    private static final int LONGEST_VALUE = 40;

    /** The annotation's value; empty if the object has none. */
    public static String valueOf(StoredObject object) {
        return object.metadata().annotation(ANNOTATION);
    }

    /** Whether the object opts out. */
    public static boolean isOff(StoredObject object) {
        return valueOf(object).equals("false");
    }

    /** Empty if the value asks for no guard. */
    public static Optional<GuardSetting> of(String value) {
        if (value.isEmpty() || value.equals("false")) {
            return Optional.empty();
        }
        return Optional.of(
                value.length() > LONGEST_VALUE
                        ? new GuardSetting(value.substring(0, LONGEST_VALUE), null)
                        : new GuardSetting(value, value.equals("true") ? USUAL : parse(value)));
    }

    private static @Nullable Duration parse(String value) {
        try {
            Duration window = GoDuration.parse(value);
            return window.compareTo(SHORTEST) < 0 || window.compareTo(LONGEST) > 0 ? null : window;
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    String complaint() {
        return "Changes are not guarded, because the annotation " + ANNOTATION + " is \"" + value
                + "\". It must be true, false, or a duration from 30s to 24h.";
    }
}
