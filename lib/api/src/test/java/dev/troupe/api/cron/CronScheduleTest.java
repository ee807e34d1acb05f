package dev.troupe.api.cron;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronScheduleTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            * * * * *              | 2026-01-01T00:00:30Z | 2026-01-01T00:01:00Z
            * * * * *              | 2026-01-01T00:01:00Z | 2026-01-01T00:02:00Z
            */15 * * * *           | 2026-01-01T00:15:00Z | 2026-01-01T00:30:00Z
            5/20 * * * *           | 2026-01-01T00:26:00Z | 2026-01-01T00:45:00Z
            30 6-16/4 * * 1-5      | 2026-01-02T14:30:00Z | 2026-01-05T06:30:00Z
            0 0 1 jan,JUL ?        | 2026-01-01T00:00:00Z | 2026-07-01T00:00:00Z
            0 12 * * SUN           | 2026-01-01T00:00:00Z | 2026-01-04T12:00:00Z
            # Two restricted fields for days: one is sufficient. With a star, both must match.
            0 0 13 * FRI           | 2026-01-01T00:00:00Z | 2026-01-02T00:00:00Z
            0 0 */2 * FRI          | 2026-01-01T00:00:00Z | 2026-01-02T00:00:00Z
            0 0 13 * *             | 2026-01-01T00:00:00Z | 2026-01-13T00:00:00Z
            0 0 29 2 *             | 2026-01-01T00:00:00Z | 2028-02-29T00:00:00Z
            0 0 31 * *             | 2026-01-31T00:00:00Z | 2026-03-31T00:00:00Z
            @hourly                | 2026-01-01T00:00:00Z | 2026-01-01T01:00:00Z
            @daily                 | 2026-01-01T00:00:00Z | 2026-01-02T00:00:00Z
            @midnight              | 2026-01-01T00:00:00Z | 2026-01-02T00:00:00Z
            @weekly                | 2026-01-01T00:00:00Z | 2026-01-04T00:00:00Z
            @monthly               | 2026-01-01T00:00:00Z | 2026-02-01T00:00:00Z
            @yearly                | 2026-01-01T00:00:00Z | 2027-01-01T00:00:00Z
            @every 1h30m           | 2026-01-01T00:00:00Z | 2026-01-01T01:30:00Z
            @every 1.5s            | 2026-01-01T00:00:00.7Z | 2026-01-01T00:00:01Z
            @every -5m             | 2026-01-01T00:00:00Z | 2026-01-01T00:00:01Z
            # Dates that do not exist.
            59 23 31 2 *           | 2026-01-01T00:00:00Z |
            0 0 30 2 *             | 2026-01-01T00:00:00Z |
            , * * * *              | 2026-01-01T00:00:00Z |
            """)
    void findsTheNextTime(String schedule, Instant after, Instant expected) throws Exception {
        assertThat(CronSchedule.parse(schedule, ZoneOffset.UTC).next(after)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # Clocks go forward from 02:00 to 03:00.
            Europe/Berlin     | 30 2 * * *  | 2026-03-28T02:30+01:00 | 2026-03-30T02:30+02:00
            Europe/Berlin     | 0 3 * * *   | 2026-03-28T03:00+01:00 | 2026-03-29T03:00+02:00
            Europe/Berlin     | 30 * * * *  | 2026-03-29T01:30+01:00 | 2026-03-29T03:30+02:00
            # Clocks go back from 03:00 to 02:00.
            Europe/Berlin     | 30 2 * * *  | 2026-10-24T02:30+02:00 | 2026-10-25T02:30+02:00
            Europe/Berlin     | 30 2 * * *  | 2026-10-25T02:30+02:00 | 2026-10-26T02:30+01:00
            Europe/Berlin     | 0,30 2,3 * * * | 2026-10-25T02:30+02:00 | 2026-10-25T03:00+01:00
            Europe/Berlin     | 30 * * * *  | 2026-10-25T02:30+02:00 | 2026-10-25T02:30+01:00
            Europe/Berlin     | 30 0-23 * * * | 2026-10-25T02:30+02:00 | 2026-10-25T02:30+01:00
            Europe/Berlin     | */20 2 * * * | 2026-10-25T02:40+02:00 | 2026-10-25T02:00+01:00
            America/Havana    | @daily      | 2026-11-01T00:00-04:00 | 2026-11-02T00:00-05:00
            Europe/Berlin     | 0 4 * * *   | 2026-10-25T02:30+01:00 | 2026-10-25T04:00+01:00
            America/New_York  | 30 1 * * *  | 2026-11-01T01:30-04:00 | 2026-11-02T01:30-05:00
            America/New_York  | 0 5 * * *   | 2026-11-01T01:30-05:00 | 2026-11-01T05:00-05:00
            America/New_York  | 0 0 * * *   | 2026-03-07T12:00-05:00 | 2026-03-08T00:00-05:00
            # Clocks went forward at midnight.
            America/Sao_Paulo | 0 0 * * *   | 2018-11-03T00:00-03:00 | 2018-11-05T00:00-02:00
            America/Sao_Paulo | 0 9 4 11 *  | 2018-11-01T00:00-03:00 | 2018-11-04T09:00-02:00
            Asia/Beirut       | 0 5 29 3 *  | 2026-03-01T00:00+02:00 | 2026-03-29T05:00+03:00
            # By half an hour.
            Australia/Lord_Howe | 15 2 * * * | 2026-10-03T02:15+10:30 | 2026-10-05T02:15+11:00
            EST               | 0 1 * * *   | 2026-07-01T00:00-05:00 | 2026-07-01T01:00-05:00
            Asia/Kolkata      | 0 0 * * *   | 2026-01-01T00:00+05:30 | 2026-01-02T00:00+05:30
            """)
    void followsTheClocksOfItsTimeZone(String zone, String schedule, String after, String expected) throws Exception {
        assertThat(CronSchedule.parse(schedule, TimeZones.find(zone).orElseThrow())
                        .next(OffsetDateTime.parse(after).toInstant()))
                .isEqualTo(OffsetDateTime.parse(expected).toInstant());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            * * * *          | expected exactly 5 fields, found 4: [* * * *]
            0 * * * * *      | expected exactly 5 fields, found 6: [0 * * * * *]
            60 * * * *       | end of range (60) above maximum (59): 60
            * * 0 * *        | beginning of range (0) below minimum (1): 0
            * 5-3 * * *      | beginning of range (5) beyond end of range (3): 5-3
            */0 * * * *      | step of range should be a positive number: */0
            1-2-3 * * * *    | too many hyphens: 1-2-3
            1/2/3 * * * *    | too many slashes: 1/2/3
            x * * * *        | failed to parse int from x: strconv.Atoi: parsing "x": invalid syntax
            99999999999 * * * * | failed to parse int from 99999999999: strconv.Atoi: parsing "99999999999": value out of range
            @often           | unrecognized descriptor: @often
            @every now       | failed to parse duration @every now: time: invalid duration "now"
            """)
    void saysWhatIsWrong(String schedule, String message) {
        assertThatThrownBy(() -> CronSchedule.parse(schedule, ZoneOffset.UTC)).hasMessage(message);
    }

    /** Every time matches, and times always increase, in all zones with their changes of clocks. */
    @Test
    @Tag("thorough")
    void alwaysProceeds() throws Exception {
        long seed = Long.getLong("troupe.random.seed", 1);
        SplittableRandom random = new SplittableRandom(seed);
        List<String> zones = new ArrayList<>(ZoneId.getAvailableZoneIds());
        for (int i = 0; i < 500; i++) {
            String zone = zones.get(random.nextInt(zones.size()));
            String text = random.nextInt(60) + " " + random.nextInt(24) + " * * *";
            CronSchedule schedule = CronSchedule.parse(text, ZoneId.of(zone));
            Instant time = Instant.ofEpochSecond(random.nextLong(1_000_000_000L, 2_000_000_000L));
            for (int step = 0; step < 400; step++) {
                Instant next = Objects.requireNonNull(schedule.next(time));
                assertThat(next).as("seed %d: %s %s", seed, zone, text).isAfter(time);
                ZonedDateTime local = next.atZone(ZoneId.of(zone));
                assertThat(local.getMinute() + " " + local.getHour() + " * * *").isEqualTo(text);
                time = next;
            }
        }
    }
}
