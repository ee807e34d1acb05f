package dev.troupe.node.plan.node;

import com.typesafe.config.Config;
import java.time.Duration;

/**
 * How long pods may take to end when their machine shuts down.
 *
 * @param total for all pods
 * @param critical the last part of it, for critical pods
 */
public record ShutdownSettings(Duration total, Duration critical) {

    public ShutdownSettings {
        if (critical.isNegative() || critical.compareTo(total) > 0) {
            throw new IllegalArgumentException("troupe.node.shutdown-grace-period-critical-pods is "
                    + critical.toSeconds() + " s, and must be between 0 and shutdown-grace-period, which is "
                    + total.toSeconds() + " s");
        }
    }

    /** @param node the object at {@code troupe.node} */
    public static ShutdownSettings of(Config node) {
        return new ShutdownSettings(
                node.getDuration("shutdown-grace-period"), node.getDuration("shutdown-grace-period-critical-pods"));
    }

    /** The time of the critical pods, or of the others. */
    public Duration period(boolean ofCritical) {
        return ofCritical ? critical : total.minus(critical);
    }
}
