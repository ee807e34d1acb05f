package dev.troupe.cli.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.troupe.api.IpRanges;
import dev.troupe.protocol.network.ClusterNetwork;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class AddedFamilyTest {
    private static final ClusterNetwork V4 = ClusterNetwork.of("10.17.0.0/16", "10.96.0.0/12");

    private static ClusterNetwork add(String pods, String services) {
        return new AddedFamily(IpRanges.parse(pods), IpRanges.parse(services), OptionalInt.of(80)).to(V4);
    }

    @Test
    void theNewRangeMayStandAloneOrAfterTheOldOne() {
        assertThat(add("fd17::/64", "10.96.0.0/12,fd96::/108"))
                .isEqualTo(ClusterNetwork.of("10.17.0.0/16,fd17::/64", "10.96.0.0/12,fd96::/108", 24, 80));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> add("10.18.0.0/16", "fd96::/108"))
                .withMessageContaining("the cluster has the IPv4 range 10.17.0.0/16");
    }
}
