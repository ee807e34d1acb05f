package dev.troupe.cluster.lease;

import com.typesafe.config.Config;
import java.time.Duration;

/**
 * Settings of node leases, {@code troupe.lease}.
 *
 * @param duration the duration of a renewal, counted from its request; must be shorter than the time after which other
 *     nodes take over, twice {@code pekko.cluster.split-brain-resolver.stable-after}
 * @param renewInterval the interval of renewals
 * @param margin how long after the end of a lease its node has certainly stopped what may run only once
 * @param restartGrace how long a node may be away after an orderly shutdown before its pods are replaced
 * @param workerPatience a worker is lost after this time without a heartbeat
 */
public record LeaseSettings(
        Duration duration, Duration renewInterval, Duration margin, Duration restartGrace, Duration workerPatience) {

    /** The duration of a fence after its last repetition: the lease, the margin, and time to replace the pods. */
    public Duration fenceLasting() {
        return duration.plus(margin).multipliedBy(2);
    }

    private static final Duration USUAL_PATIENCE = Duration.ofMillis(3750);

    /** False if an administrator has given workers more time than the default, which probes must not shorten. */
    public boolean hasUsualPatience() {
        return workerPatience.compareTo(USUAL_PATIENCE) <= 0;
    }

    /** @param root the whole configuration */
    public static LeaseSettings from(Config root) {
        Config config = root.getConfig("troupe.lease");
        return new LeaseSettings(
                config.getDuration("duration"),
                config.getDuration("renew-interval"),
                config.getDuration("margin"),
                config.getDuration("restart-grace"),
                config.getDuration("worker-patience"));
    }
}
