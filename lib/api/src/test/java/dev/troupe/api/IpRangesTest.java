package dev.troupe.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IpRangesTest {

    @Test
    void theFirstRangeIsThePrimaryOne() {
        IpRanges ranges = IpRanges.parse("fd17::/56, 10.17.0.0/16");

        assertThat(ranges.families()).containsExactly(IpFamily.V6, IpFamily.V4);
        assertThat(ranges.of(IpFamily.V4)).contains(IpNetwork.parse("10.17.0.0/16"));
        assertThat(ranges).hasToString("fd17::/56,10.17.0.0/16");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "10.17.0.0/16,", "10.17.0.0/16,10.18.0.0/16", "fd17::/56,fd18::/56", "10.17.0.0"})
    void refusesAnythingButOneRangeOfEachFamily(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> IpRanges.parse(text));
    }
}
