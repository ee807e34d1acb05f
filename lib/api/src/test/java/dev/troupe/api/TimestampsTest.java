package dev.troupe.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimestampsTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 1_000, 1_000_000, 20_000_000, 100_000_000, 123_456_000, 123_000_789, 999_999_999})
    void formatsFractionsAsJavaDoes(int nanos) {
        Instant instant = Instant.ofEpochSecond(1_700_000_000, nanos);

        assertThat(Timestamps.formatExactly(instant)).isEqualTo(instant.toString());
        assertThat(Timestamps.parse(Timestamps.formatExactly(instant))).isEqualTo(instant);
        assertThat(Timestamps.parse(Timestamps.format(instant))).isEqualTo(Instant.ofEpochSecond(1_700_000_000));
    }
}
