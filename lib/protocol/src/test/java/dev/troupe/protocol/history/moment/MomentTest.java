package dev.troupe.protocol.history.moment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.troupe.protocol.history.PointInTime;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MomentTest {
    /** A Wednesday, 11:00 in Berlin. */
    private static final Instant NOW = Instant.parse("2026-12-02T10:00:00Z");

    private static Moment parse(String typed) {
        return Moment.parse(typed, NOW, ZoneId.of("Europe/Berlin"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1234",
                "90s",
                "7d",
                "999999999d",
                "2026-11-25",
                "2026-11-25T15:00",
                "2026-11-25T15:00:00.123Z",
                "2026-11-25T15:00-05:00"
            })
    void formsThatTheServerReadsAreSentAsTyped(String typed) {
        assertThat(parse(typed).value()).isEqualTo(typed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            now                             | 0s
            1h30m                           | 5400s
            1.5h                            | 5400s
            10 minutes ago                  | 600s
            an hour ago                     | 3600s
            1 hour and 30 minutes ago       | 5400s
            -5m                             | 300s
            now-1h                          | 3600s
            2w                              | 1209600s
            10:12                           | 2026-12-02T09:12:00Z
            9:05:30                         | 2026-12-02T08:05:30Z
            11:01                           | 2026-12-01T10:01:00Z
            6pm                             | 2026-12-01T17:00:00Z
            12:30 am                        | 2026-12-01T23:30:00Z
            today                           | 2026-12-01T23:00:00Z
            Yesterday 18:00                 | 2026-12-01T17:00:00Z
            yesterday at noon               | 2026-12-01T11:00:00Z
            monday 9:00                     | 2026-11-30T08:00:00Z
            wed 9:00                        | 2026-12-02T08:00:00Z
            wednesday 12:00                 | 2026-11-25T11:00:00Z
            last wednesday 9:00             | 2026-11-25T08:00:00Z
            2026-12-01 18:00                | 2026-12-01T17:00:00Z
            2026-07-01 18:00                | 2026-07-01T16:00:00Z
            2026-12-01 18:00:00 +0530       | 2026-12-01T12:30:00Z
            2026-12-01 18:00+5:30           | 2026-12-01T12:30:00Z
            2026-12-01 18:00Z               | 2026-12-01T18:00:00Z
            2026-12-01T18:00 local          | 2026-12-01T17:00:00Z
            2026-12-01 Asia/Tokyo           | 2026-11-30T15:00:00Z
            9:00 UTC                        | 2026-12-02T09:00:00Z
            9:00 UTC+2                      | 2026-12-02T07:00:00Z
            9:00 america/new_york           | 2026-12-01T14:00:00Z
            yesterday 6pm PST               | 2026-12-02T02:00:00Z
            2026-10-25 02:30                | 2026-10-25T00:30:00Z
            2026-10-25 02:30 +01:00         | 2026-10-25T01:30:00Z
            """)
    void readsWhatPeopleSay(String typed, String value) {
        assertThat(parse(typed).value()).isEqualTo(value);
        assertThat(parse(typed).at(NOW)).isInstanceOf(PointInTime.Time.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Tue Dec  1 17:23:32 2026                                | 2026-12-01T16:23:32Z
            2026-12-01 17:23:32.123 +0530 IST                       | 2026-12-01T11:53:32.123Z
            2026-12-01 17:23:32 +0300 +03 m=+0.01                   | 2026-12-01T14:23:32Z
            Tue, 01 Dec 2026 17:23:32 -0500                         | 2026-12-01T22:23:32Z
            Tue Dec 1 05:23:32 PM UTC 2026                          | 2026-12-01T17:23:32Z
            Tue Dec 1 17:23:32 +0545 2026                           | 2026-12-01T11:38:32Z
            Wed 1 Jul 17:23:32 CEST 2026                            | 2026-07-01T15:23:32Z
            Dec 01 17:23:32                                         | 2026-12-01T16:23:32Z
            Dec 29 17:23:32                                         | 2025-12-29T16:23:32Z
            Tue 2026-12-01 17:23:32 UTC                             | 2026-12-01T17:23:32Z
            2026-12-01T17:23:32+0200                                | 2026-12-01T15:23:32Z
            2026-12-01T17:23:32,5+0200                              | 2026-12-01T15:23:32.500Z
            Tue Dec 1 17:23:32 2026 -0800                           | 2026-12-02T01:23:32Z
            Tue Dec 01 2026 17:23:32 GMT+0900 (Japan Standard Time) | 2026-12-01T08:23:32Z
            11/29/2026, 5:23:32\u202fPM                             | 2026-11-29T16:23:32Z
            29/11/2026, 17:23                                       | 2026-11-29T16:23:00Z
            1.12.2026, 17:23:32                                     | 2026-12-01T16:23:32Z
            December 1, 2026 at 5:23 PM GMT+2                       | 2026-12-01T15:23:00Z
            01/Dec/2026:17:23:32 +0000                              | 2026-12-01T17:23:32Z
            @1796145812                                             | 2026-12-01T17:23:32Z
            """)
    void readsWhatToolsPrint(String typed, String value) {
        assertThat(parse(typed).value()).isEqualTo(value);
        assertThat(parse(typed).isExact()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "Asia/Kolkata, IST, 2026-07-01T06:30:00Z",
        "Europe/London, BST, 2026-07-01T11:00:00Z",
        "Asia/Shanghai, CST, 2026-07-01T04:00:00Z",
        "America/Chicago, CDT, 2026-07-01T17:00:00Z"
    })
    void theAbbreviationOfTheLocalZoneMeansThatZone(ZoneId zone, String abbreviation, String value) {
        assertThat(Moment.parse("Wed Jul 1 12:00:00 " + abbreviation + " 2026", NOW, zone)
                        .value())
                .isEqualTo(value);
    }

    @Test
    void digitsThatLookLikeUnixTimeAreARevision() {
        assertThat(parse("1796145812").at(NOW)).isEqualTo(new PointInTime.Revision(1796145812));
        assertThat(parse("1796145812").meaning()).endsWith("write @1796145812)");
    }

    @Test
    void saysHowItWasUnderstood() {
        assertThat(parse("10:12").understood(7))
                .isEqualTo("\"10:12\" is understood as Wed 2026-12-02 10:12:00 +01:00 (Wed 2026-12-02 09:12:00 UTC):"
                        + " revision 7");
        assertThat(parse("2026-11-25T15:00").meaning())
                .isEqualTo("Wed 2026-11-25 15:00:00 UTC (Wed 2026-11-25 16:00:00 +01:00)");
        assertThat(parse("90m").meaning()).isEqualTo("1 hour 30 minutes ago, about Wed 2026-12-02 09:30:00 +01:00");
        assertThat(parse("18:00").meaning()).endsWith("yesterday, because today it is still ahead");
        assertThat(parse("today 18:00").meaning()).endsWith("still ahead and so means the newest state");
        assertThat(parse("2026-10-25 02:30").meaning()).endsWith("(for the second, add +01:00)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                | is not a revision
            soon              | is not a revision
            now+1h            | is not a revision
            1/12/2026, 17:00  | can be 2026-01-12 or 2026-12-01
            Mon Dec 1 9:00    | 2026-12-01 is a tuesday
            Dec 1 9:00 CST    | and no zone
            1M                | is not a revision
            3 months ago      | is not a revision
            9999w             | more than 30 years
            25:00             | no clock shows 25:00
            13pm              | from 1 to 12
            2026-02-30 10:00  | FEBRUARY 30
            10:00 IST         | IST is no time of day
            yesterday evening | evening is no time of day
            2026-03-29 02:30  | the clocks in Europe/Berlin went from 02:00 to 03:00
            """)
    void refusesWithTheReason(String typed, String reason) {
        assertThatIllegalArgumentException().isThrownBy(() -> parse(typed)).withMessageContaining(reason);
    }
}
