package dev.troupe.api.cron;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * A fixed time between two starts: {@code @every 1h30m}.
 *
 * @param interval whole seconds, at least one
 */
record IntervalSchedule(Duration interval) implements CronSchedule {

    static IntervalSchedule of(Duration interval) {
        return new IntervalSchedule(Duration.ofSeconds(Math.max(1, interval.toSeconds())));
    }

    @Override
    public Instant next(Instant after) {
        return after.plus(interval).truncatedTo(ChronoUnit.SECONDS);
    }

    @Override
    public Instant last(Instant earlier, Instant now) {
        return earlier.plus(interval.multipliedBy(Duration.between(earlier, now).dividedBy(interval)));
    }
}
