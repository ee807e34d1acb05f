package dev.troupe.apicommands.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.troupe.api.IpRanges;
import dev.troupe.api.Json;
import dev.troupe.api.view.NodeView;
import dev.troupe.protocol.network.ClusterNetwork;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class AddedFamilyTest {
    private static final ClusterNetwork V4 = ClusterNetwork.of("10.17.0.0/16", "10.96.0.0/12");

    private static ClusterNetwork add(String pods, String services) {
        return new AddedFamily(IpRanges.parse(pods), IpRanges.parse(services), OptionalInt.of(80)).to(V4);
    }

    @Test
    void theReportNamesNodesThatHaveNotFollowed() {
        String node = """
            {"metadata": {"name": "%s"}, "spec": {"podCIDRs": ["10.17.0.0/24"]},
             "status": {"conditions": [{"type": "%s", "status": "True", "message": "IPv6 is switched off"}]}}
            """;
        List<NodeView> nodes = List.of(
                NodeView.of(Json.read(node.formatted("slow", "Ready"))),
                NodeView.of(Json.read(node.formatted("lacking", "AddressFamilyUnavailable"))));

        assertThat(NetworkReport.of(add("fd17::/64", "fd96::/108"), nodes))
                .contains("Pods:        10.17.0.0/16,fd17::/64")
                .containsPattern("slow .* has no IPv6 subnet yet")
                .containsPattern("lacking .* IPv6 is switched off");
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
