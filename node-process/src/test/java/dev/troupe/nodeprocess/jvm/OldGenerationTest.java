package dev.troupe.nodeprocess.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OldGenerationTest {
    @ParameterizedTest
    @CsvSource({"0, 64", "50, 114", "64, 128", "300, 600", "700, 1000"})
    void isCollectedWhenHalfOfItMayBeGarbage(long liveMebibytes, long expected) {
        assertThat(OldGeneration.limit(liveMebibytes << 20, 1000L << 20)).isEqualTo(expected << 20);
    }
}
