package dev.troupe.protocol.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class DurationLimitsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void aTimerRunsADayAtMost() {
        assertThat(DurationLimits.delay(Duration.ofSeconds(Long.MAX_VALUE))).isEqualTo(DurationLimits.LONGEST_DELAY);
        assertThat(DurationLimits.delay(NOW, Instant.MAX)).isEqualTo(DurationLimits.LONGEST_DELAY);
        assertThat(DurationLimits.delay(NOW, NOW.plusSeconds(7))).isEqualTo(Duration.ofSeconds(7));
    }

    @Test
    void whatIsOverdueWaitsNoLonger() {
        assertThat(DurationLimits.delay(NOW, NOW.minusSeconds(7))).isZero();
        assertThat(DurationLimits.delay(NOW, Instant.MIN)).isZero();
    }

    @Test
    void aPeriodEndsWhileYearsHaveFourDigits() {
        assertThat(NOW.plusSeconds(DurationLimits.seconds(Long.MAX_VALUE)).toString())
                .isEqualTo("2094-01-19T03:14:07Z");
        assertThat(DurationLimits.seconds(-1)).isEqualTo(-1);
        assertThat(DurationLimits.seconds(30)).isEqualTo(30);
    }
}
