package dev.troupe.vxlan.plan;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.troupe.api.IpNetwork;
import dev.troupe.api.IpRanges;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkRangesTest {
    private static NetworkRanges ranges(String pods, String services, String nodes) {
        return new NetworkRanges(IpRanges.parse(pods), IpRanges.parse(services), Optional.of(IpNetwork.parse(nodes)));
    }

    @Test
    void theUsualRangesAreApart() {
        assertThatCode(() -> ranges("10.17.0.0/16", "10.96.0.0/12", "192.168.133.0/24")
                        .check())
                .doesNotThrowAnyException();
        assertThatCode(() -> new NetworkRanges(
                                IpRanges.parse("10.17.0.0/16"), IpRanges.parse("10.18.0.0/16"), Optional.empty())
                        .check())
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({
        "'10.17.0.0/16,fd17::/56', '10.96.0.0/12,fd96::/108', fd17::/64, the pod network fd17::/56 and the network of",
        "10.96.0.0/16, 10.96.0.0/12, 192.168.133.0/24, the pod network 10.96.0.0/16 and the service network"
                + " 10.96.0.0/12",
        "10.0.0.0/8, 10.96.0.0/12, 192.168.133.0/24, the pod network 10.0.0.0/8 and the service network 10.96.0.0/12",
        "10.17.0.0/16, 10.96.0.0/12, 10.17.200.0/24, the pod network 10.17.0.0/16 and the network of the nodes",
        "10.17.0.0/16, 192.168.0.0/16, 192.168.133.0/24, the service network 192.168.0.0/16 and the network of the"
                + " nodes"
    })
    void refusesWhatOverlaps(String pods, String services, String nodes, String why) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ranges(pods, services, nodes).check())
                .withMessageContaining(why)
                .withMessageContaining("overlap");
    }
}
