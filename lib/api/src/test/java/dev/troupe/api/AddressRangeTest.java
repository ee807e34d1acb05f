package dev.troupe.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AddressRangeTest {
    @Test
    void readsNetworksRangesAndSingleAddresses() {
        AddressRange network = AddressRange.parse("192.168.10.0/28");
        assertThat(network.size()).isEqualTo(16);
        assertThat(network.address(15)).hasToString("192.168.10.15");
        assertThat(network.contains(IpAddress.parse("192.168.10.15"))).isTrue();
        assertThat(network.contains(IpAddress.parse("192.168.10.16"))).isFalse();
        AddressRange range = AddressRange.parse("10.0.0.250-10.0.1.5");
        assertThat(range.size()).isEqualTo(12);
        assertThat(range.offset(IpAddress.parse("10.0.1.0"))).isEqualTo(6);
        assertThat(AddressRange.parse("10.0.1.5").overlaps(range)).isTrue();
        assertThat(network.overlaps(range)).isFalse();
        assertThat(AddressRange.parse("10.0.0.9/29")).isEqualTo(AddressRange.parse("10.0.0.8-10.0.0.15"));
    }

    @Test
    void countsAcrossTheHalvesOfAnIpv6Address() {
        AddressRange range = AddressRange.parse("fd00::ffff:ffff:ffff:fffe-fd00:0:0:1::1");
        assertThat(range.size()).isEqualTo(4);
        assertThat(range.address(3)).hasToString("fd00:0:0:1::1");
        assertThat(range.offset(IpAddress.parse("fd00:0:0:1::"))).isEqualTo(2);
        AddressRange network = AddressRange.parse("fd00::/56");
        assertThat(network.last()).hasToString("fd00::ff:ffff:ffff:ffff:ffff");
        assertThat(network.size()).isEqualTo(Long.MAX_VALUE);
        assertThat(network.overlaps(AddressRange.parse("0.0.0.0/0"))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"10.0.0.9-10.0.0.1", "10.0.0.1-fd00::1", "fd00::/129", "10.0.0.0/08", "10.0.0.0/8 drop", ""})
    void refusesWhatIsNone(String text) {
        assertThatThrownBy(() -> AddressRange.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }
}
