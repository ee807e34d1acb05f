package dev.troupe.protocol.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.troupe.api.IpNetwork;
import dev.troupe.api.Json;
import dev.troupe.api.view.NodeView;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkChangeTest {
    private static final ClusterNetwork V4 = ClusterNetwork.of("10.17.0.0/16", "10.96.0.0/12");
    private static final ClusterNetwork BOTH = ClusterNetwork.of("10.17.0.0/16,fd17::/56", "10.96.0.0/12,fd96::/108");
    private static final NodeView NEW = node("new", NetworkChange.annotation(V4), "v1.36.0-troupe");

    private static NodeView node(String name, String told, String version) {
        return NodeView.of(Json.read("""
            {"metadata": {"name": "%s", "annotations": {"troupe.dev/network": "%s"}},
             "spec": {"podCIDR": "10.17.5.0/24"},
             "status": {"nodeInfo": {"kubeletVersion": "%s"},
                        "addresses": [{"type": "InternalIP", "address": "2001:db8::5"}]}}
            """.formatted(name, told, version)));
    }

    @Test
    void aNodeHasTheSamePlaceInBothRanges() {
        assertThat(BOTH.subnets(IpNetwork.parse("10.17.5.0/24"))).hasToString("10.17.5.0/24,fd17:0:0:5::/64");
        assertThat(ClusterNetwork.of("fd17::/56,10.17.0.0/16", "fd96::/108,10.96.0.0/12")
                        .subnets(IpNetwork.parse("fd17:0:0:a::/64")))
                .hasToString("fd17:0:0:a::/64,10.17.10.0/24");
    }

    @Test
    void theOtherFamilyCanBeAddedIfItSuitsEachNodeOfTroupe() {
        NodeView foreign = node("foreign", "", "v1.36.0");
        assertThatCode(() -> NetworkChange.check(Optional.empty(), List.of(NEW, foreign), BOTH))
                .doesNotThrowAnyException();
        List<NodeView> withOneAway = List.of(node("away", "", "v1.36.0-troupe"), foreign, NEW);
        assertThatCode(() -> NetworkChange.check(Optional.empty(), withOneAway, BOTH))
                .doesNotThrowAnyException();
        ClusterNetwork overlapping = ClusterNetwork.of("10.17.0.0/16,2001:db8::/56", "10.96.0.0/12,fd96::/108");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NetworkChange.check(Optional.empty(), withOneAway, overlapping))
                .withMessageContaining("of node away");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        10.18.0.0/16               | 10.96.0.0/12            | 24 | the pod network 10.17.0.0/16 cannot be changed
        10.17.0.0/16               | 10.96.0.0/13            | 24 | the service network 10.96.0.0/12 cannot be changed
        10.17.0.0/16               | 10.96.0.0/12            | 25 | each node has a /24
        fd17::/56,10.17.0.0/16     | fd96::/108,10.96.0.0/12 | 24 | cannot be changed
        10.17.0.0/16,fd17::/56     | 10.96.0.0/12            | 24 | the same families
        10.17.0.0/16,fd17::/56     | 10.96.0.0/12,fd17::/108 | 24 | overlap
        10.17.0.0/16,fd17::/56     | 10.96.0.0/12,fd96::/48  | 24 | /64 to /124
        10.17.0.0/16,fd17::/62     | 10.96.0.0/12,fd96::/108 | 24 | has 4 subnets of /64, and the node with 10.17.5.0/24 needs number 6
        10.17.0.0/16,2001:db8::/56 | 10.96.0.0/12,fd96::/108 | 24 | contains the address 2001:db8::5 of node new
        """)
    void refuses(String pods, String services, int nodePrefix, String why) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NetworkChange.check(
                        Optional.empty(), List.of(NEW), ClusterNetwork.of(pods, services, nodePrefix, 64)))
                .withMessageContaining(why);
    }
}
