package dev.troupe.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.ManualClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class BurstTest {
    private final ManualClock clock = new ManualClock();
    private final Burst burst = new Burst(clock);

    private void change(int times, Duration interval) {
        for (int i = 0; i < times; i++) {
            clock.advance(interval);
            burst.changed();
        }
    }

    @Test
    void beginsAfterAHundredChangesAtOnce() {
        change(100, Duration.ZERO);
        assertThat(burst.isOn()).isFalse();

        burst.changed();
        assertThat(burst.isOn()).isTrue();
    }

    @Test
    void fiftyChangesASecondAreNone() {
        change(10_000, Duration.ofMillis(20));

        assertThat(burst.isOn()).isFalse();
    }

    @Test
    void endsSoonAfterAnyNumberOfChanges() {
        change(10_000, Duration.ofMillis(1));
        assertThat(burst.isOn()).isTrue();

        clock.advance(Duration.ofMillis(500));
        assertThat(burst.isOn()).isFalse();
    }
}
