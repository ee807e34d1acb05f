package dev.troupe.vxlan.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.IpRanges;
import dev.troupe.api.Json;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PodNetworkTest {
    private final PodNetwork network =
            PodNetwork.of("node-1", IpNetwork.parseV4("10.244.1.0/24"), 1450, Path.of("/var/lib/troupe/net"));

    @Test
    void runsOnePluginAPod() {
        JsonNode list = Json.read(network.conflist());

        assertThat(list.get("name").asText()).isEqualTo("node-1");
        assertThat(list.get("plugins")).hasSize(1);
        JsonNode bridge = list.at("/plugins/0");
        assertThat(bridge.get("type").asText()).isEqualTo("bridge");
        assertThat(bridge.get("isGateway").asBoolean()).isTrue();
        assertThat(bridge.get("ipMasq").asBoolean()).isFalse();
        assertThat(bridge.get("mtu").asInt()).isEqualTo(1450);
        assertThat(bridge.at("/ipam/ranges/0/0/subnet").asText()).isEqualTo("10.244.1.0/24");
        assertThat(bridge.at("/ipam/ranges/0/0/gateway").asText()).isEqualTo("10.244.1.1");
        assertThat(bridge.at("/ipam/dataDir").asText()).isEqualTo("/var/lib/troupe/net/reservations");
    }

    @Test
    void aPodGetsAnAddressAndARouteOfEachFamily() {
        JsonNode ipam = Json.read(network.with(IpRanges.parse("fd17:0:0:1::/64,10.244.1.0/24"))
                        .conflist())
                .at("/plugins/0/ipam");

        assertThat(ipam.get("ranges").findValuesAsText("gateway")).containsExactly("fd17:0:0:1::1", "10.244.1.1");
        assertThat(ipam.get("ranges")).hasSize(2);
        assertThat(ipam.get("routes").findValuesAsText("dst")).containsExactly("::/0", "0.0.0.0/0");
        assertThat(PodNetwork.podAddresses(IpNetwork.parse("fd17::/64"))).isGreaterThan(1_000_000);
    }

    @Test
    void ipv6TakesMoreOutsideAndNeedsMoreInside() {
        assertThat(PodNetwork.mtuOver("eth0", 1500, IpFamily.V6, IpFamily.V4)).isEqualTo(1430);
        assertThatThrownBy(() -> PodNetwork.mtuOver("eth0", 1300, IpFamily.V4, IpFamily.V6))
                .hasMessageContaining("raise it to 1330");
    }

    @Test
    void refusesWhatTheKernelWouldRefuse() {
        IpRanges subnet = network.subnets();
        assertThatThrownBy(() -> new PodNetwork("n", "a-name-too-long-for-linux", subnet, 1450, Path.of("/")))
                .hasMessageContaining("a-name-too-long-for-linux");
        assertThatThrownBy(() -> new PodNetwork("n", "pods0", subnet, 100, Path.of("/")))
                .hasMessageContaining("100");
    }

    @Test
    void aNodeAndItsPodsShareTheSubnet() {
        IpNetwork subnet = IpNetwork.parseV4("10.244.128.0/20");

        assertThat(PodNetwork.gateway(subnet)).isEqualTo("10.244.128.1");
        assertThat(PodNetwork.podAddresses(subnet)).isEqualTo(4093);
        assertThatThrownBy(() -> PodNetwork.of("n", IpNetwork.parseV4("10.0.0.0/31"), 1500, Path.of("/")))
                .hasMessageContaining("not a subnet for pods: 10.0.0.0/31");
    }

    @Test
    void anAddressIsStaleWhenItsSandboxIsGone() {
        assertThat(StaleReservations.of(
                        Map.of("10.244.1.2", "aaa\r\neth0", "10.244.1.3", "bbb\r\neth0", "10.244.1.4", ""),
                        Set.of("aaa")))
                .containsExactly("10.244.1.3", "10.244.1.4");
    }

    @Test
    void saysWhatMtuWouldDo() {
        assertThat(PodNetwork.mtuOver("eth0", 1500, IpFamily.V4, IpFamily.V4)).isEqualTo(1450);
        assertThat(PodNetwork.mtuOver("eth0", 626, IpFamily.V4, IpFamily.V4)).isEqualTo(576);
        assertThatThrownBy(() -> PodNetwork.mtuOver("eth0", 600, IpFamily.V4, IpFamily.V4))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("eth0 has an MTU of 600 bytes")
                .hasMessageContaining("raise it to 626");
    }
}
