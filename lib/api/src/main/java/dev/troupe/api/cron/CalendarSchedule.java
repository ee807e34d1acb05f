package dev.troupe.api.cron;

import dev.troupe.api.cron.CronField.Values;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * The minutes whose local time matches all fields. When clocks go forward, the skipped minutes have no start. When they
 * go back, fixed times of the day start only the first time, and schedules with a rhythm keep it.
 *
 * <p>Each step goes to the next month, day, hour or minute, so a date that never occurs costs some hundred steps.
 *
 * @param fixedTimes whether the schedule names times of the day, and no rhythm such as "every hour"
 */
record CalendarSchedule(
        Values minutes, Values hours, Values days, Values months, Values weekdays, boolean fixedTimes, ZoneId zone)
        implements CronSchedule {
    private static final int YEARS = 5;

    @Override
    public @Nullable Instant next(Instant after) {
        Instant time = after.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        int lastYear = local(time).getYear() + YEARS;
        // Seconds always are 0: the next minute is the first candidate.
        if (time.getEpochSecond() % 60 != 0) {
            time = time.truncatedTo(ChronoUnit.MINUTES).plus(1, ChronoUnit.MINUTES);
        }
        while (local(time).getYear() <= lastYear) {
            LocalDateTime now = local(time);
            if (!months.contains(now.getMonthValue())) {
                time = start(now.toLocalDate().withDayOfMonth(1).plusMonths(1));
            } else if (!isDay(now)) {
                time = start(now.toLocalDate().plusDays(1));
            } else if (!hours.contains(now.getHour())) {
                time = time.plus(60 - now.getMinute(), ChronoUnit.MINUTES);
            } else if (!minutes.contains(now.getMinute()) || (fixedTimes && isRepeated(time))) {
                time = time.plus(1, ChronoUnit.MINUTES);
            } else {
                return time;
            }
        }
        return null;
    }

    /** Searches a time span before {@code now} that becomes longer until it contains a time. */
    @Override
    public Instant last(Instant earlier, Instant now) {
        for (Duration span = Duration.ofMinutes(1); now.minus(span).isAfter(earlier); span = span.multipliedBy(2)) {
            Instant last = null;
            Instant next = next(now.minus(span));
            while (next != null && !next.isAfter(now)) {
                last = next;
                next = next(next);
            }
            if (last != null) {
                return last;
            }
        }
        Instant last = earlier;
        for (Instant next = next(earlier); next != null && !next.isAfter(now); next = next(next)) {
            last = next;
        }
        return last;
    }

    /** Whether the clocks have shown this time before. */
    private boolean isRepeated(Instant time) {
        return time.atZone(zone).withEarlierOffsetAtOverlap().toInstant().isBefore(time);
    }

    /** If both fields are restricted, one of them is sufficient. */
    private boolean isDay(LocalDateTime now) {
        boolean day = days.contains(now.getDayOfMonth());
        boolean weekday = weekdays.contains(now.getDayOfWeek().getValue() % 7);
        return days.any() || weekdays.any() ? day && weekday : day || weekday;
    }

    /** The first minute of the day: 01:00 where clocks go forward at midnight. */
    private Instant start(LocalDate day) {
        return day.atStartOfDay(zone).toInstant();
    }

    private LocalDateTime local(Instant time) {
        return LocalDateTime.ofInstant(time, zone);
    }
}
