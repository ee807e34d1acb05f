package dev.troupe.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class OperationClockTest {
    @Test
    void followsTheFirstHostWhoseClockIsOff() {
        OperationClock clock = new OperationClock();
        Duration behind = Duration.ofHours(8);

        clock.adjustTo(() -> Instant.now().minus(behind));
        clock.adjustTo(Instant::now);

        assertThat(Duration.between(Instant.EPOCH.plusNanos(clock.now()), Instant.now()))
                .isCloseTo(behind, Duration.ofMinutes(1));
    }
}
