package dev.troupe.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IpNetworkTest {
    private static IpNetwork network(String text) {
        return IpNetwork.parse(text);
    }

    @Test
    void knowsItsAddresses() {
        IpNetwork pods = network("10.17.2.0/24");
        assertThat(pods.contains(IpAddress.parse("10.17.2.255"))).isTrue();
        assertThat(pods.contains(IpAddress.parse("10.17.3.0"))).isFalse();
        assertThat(pods.contains(IpAddress.parse("::"))).isFalse();
        assertThat(pods.size()).isEqualTo(256);
        assertThat(pods.address(7)).hasToString("10.17.2.7");
        assertThatThrownBy(() -> pods.address(256)).hasMessageContaining("10.17.2.0/24 has no address number 256");
        assertThat(network("0.0.0.0/0")).isEqualTo(IpNetwork.ALL_V4);
        assertThat(IpNetwork.ALL_V4.contains(IpAddress.parse("255.255.255.255")))
                .isTrue();
        assertThat(network("fd00:1::/33").contains(IpAddress.parse("fd00:1:7fff::1")))
                .isTrue();
        assertThat(network("fd00:1::/33").contains(IpAddress.parse("fd00:1:8000::1")))
                .isFalse();
        assertThat(network("fd00::/72").contains(IpAddress.parse("fd00::ff:0:0:1")))
                .isTrue();
        assertThat(network("fd00::/72").contains(IpAddress.parse("fd00::100:0:0:1")))
                .isFalse();
    }

    @Test
    void overlapsWhatLiesInItOrAroundIt() {
        assertThat(network("10.17.0.0/16").contains(network("10.17.2.0/24"))).isTrue();
        assertThat(network("10.17.2.0/24").contains(network("10.17.0.0/16"))).isFalse();
        assertThat(network("10.17.2.0/24").overlaps(network("10.17.0.0/16"))).isTrue();
        assertThat(network("10.17.2.0/24").overlaps(network("10.17.3.0/24"))).isFalse();
        assertThat(IpNetwork.ALL_V4.overlaps(network("::/0"))).isFalse();
    }

    @Test
    void isFoundAroundAnAddress() {
        assertThat(IpNetwork.around("10.17.2.7/24")).contains(network("10.17.2.0/24"));
        assertThatThrownBy(() -> network("10.17.2.7/24")).hasMessageContaining("10.17.2.0/24");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.0.0.0/08",
                "10.0.0.0/33",
                "10.0.0.0/-1",
                "10.0.0.0/+8",
                "10.0.0.0",
                "10.0.0.0/",
                "/8",
                "10.0.0.0/8 drop",
                "10.0.0.0/8/8",
                "10.0.0.1/8",
                "::/129",
                "::ffff:10.0.0.0/104",
                ""
            })
    void refusesWhatIsNone(String text) {
        assertThat(IpNetwork.read(text)).isEmpty();
        assertThatThrownBy(() -> IpNetwork.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }
}
