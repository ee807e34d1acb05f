package dev.troupe.nodeprocess;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.serviceaccount.KeySchedule;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class KeyScheduleSettingsTest {
    @Test
    void aKeySignsFor90DaysAndIsKnown30DaysBefore() {
        assertThat(KeySchedule.from(ConfigFactory.load()))
                .isEqualTo(new KeySchedule(Duration.ofDays(90), Duration.ofDays(30)));
    }
}
