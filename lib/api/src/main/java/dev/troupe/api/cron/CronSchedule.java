package dev.troupe.api.cron;

import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/** The times at which a CronJob starts. */
public sealed interface CronSchedule permits CalendarSchedule, IntervalSchedule {

    /** The first time after {@code after}; null if there is none within five years, as for 30 February. */
    @Nullable
    Instant next(Instant after);

    /** The last time until {@code now}, given an earlier one. */
    Instant last(Instant earlier, Instant now);

    /**
     * Parses five fields (minute, hour, day of month, month, day of week), or a name as {@code @daily}.
     *
     * @param zone the time zone of the fields
     * @throws CronSyntaxException if the text is no schedule
     */
    static CronSchedule parse(String text, ZoneId zone) throws CronSyntaxException {
        return new CronParser(zone).parse(text);
    }
}
