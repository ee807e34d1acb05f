package dev.troupe.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoDurationTest {
    @ParameterizedTest
    @CsvSource({
        "-0, PT0S",
        "1h30m, PT1H30M",
        "1.5h, PT1H30M",
        "-2ms, PT-0.002S",
        ".5s, PT0.5S",
        "+1s, PT1S",
        "3µs, PT0.000003S"
    })
    void readsDurations(String text, Duration expected) {
        assertThat(GoDuration.parse(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "'', invalid duration \"\"",
        "soon, invalid duration \"soon\"",
        "5, missing unit in duration \"5\"",
        "5x, unknown unit \"x\" in duration \"5x\"",
        "1h 2m, unknown unit \"h \" in duration \"1h 2m\"",
        "9999999999h, invalid duration \"9999999999h\"",
    })
    void refusesOthersInGosWords(String text, String why) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> GoDuration.parse(text))
                .withMessage("time: " + why);
    }

    @ParameterizedTest
    @CsvSource({"PT0S, 0s", "PT0.532S, 532ms", "PT1.2S, 1.2s", "PT60S, 1m0s", "PT63.5S, 1m3.5s"})
    void printsDurations(Duration duration, String text) {
        assertThat(GoDuration.text(duration)).isEqualTo(text);
    }
}
