package dev.troupe.service.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;
import dev.troupe.protocol.network.HostPorts.Forwarding;
import dev.troupe.protocol.network.HostPorts.HostPort;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NftablesScriptTest {
    private static final Forwarding WEB =
            new Forwarding("web", "10.244.1.7", List.of(new HostPort("tcp", "", 8080, 80)));
    private static final Forwarding DNS =
            new Forwarding("dns", "10.244.1.8", List.of(new HostPort("udp", "192.0.2.1", 53, 53)));

    @Test
    void masqueradesOnlyWhatLeavesThePodNetworks() {
        String script = NftablesScript.full(
                new MasqueradeConfig(IpNetwork.parse("10.244.1.0/24"), List.of(IpNetwork.parse("10.244.0.0/16"))),
                HostPortMap.EMPTY);

        assertThat(script)
                .startsWith("table ip troupe {\n}\ndelete table ip troupe\n")
                .contains("ip saddr 10.244.1.0/24 ip daddr != { 10.244.0.0/16, 224.0.0.0/4 } masquerade")
                .containsPattern("set own_pods \\{[^}]*10.244.1.0/24 }")
                .containsOnlyOnce("10.244.1.0/24 }")
                .doesNotContain("tcp . ");
    }

    @Test
    void masqueradingCanBeLeftToAPlugin() {
        IpNetwork own = IpNetwork.parse("10.244.1.0/24");
        assertThat(NftablesScript.full(
                        new MasqueradeConfig(own, List.of(), List.of(), false, false), HostPortMap.EMPTY))
                .doesNotContain("224.0.0.0/4")
                .contains("meta mark and");
    }

    @Test
    void betweenPodsOfOneNodeTheSourceStaysWhereTheAnswerIsRecognised() {
        IpNetwork own = IpNetwork.parse("10.244.1.0/30");
        List<IpNetwork> all = List.of(IpNetwork.parse("10.244.0.0/16"));
        IpNetwork services = IpNetwork.parse("10.96.0.0/12");
        assertThat(NftablesScript.full(new MasqueradeConfig(own, all, services, false), HostPortMap.EMPTY))
                .contains("ct status dnat ip saddr 10.244.1.0/30 ip daddr 10.244.1.0/30 masquerade")
                .doesNotContain("hairpins");
        assertThat(NftablesScript.full(new MasqueradeConfig(own, all, services, true), HostPortMap.EMPTY))
                .contains("ct status dnat ip saddr . ip daddr @hairpins masquerade")
                .contains("elements = { 10.244.1.0 . 10.244.1.0, 10.244.1.1 . 10.244.1.1, ")
                .contains("10.244.1.3 . 10.244.1.3 }");
    }

    @Test
    void holdsEveryPortInOneOfTwoMaps() {
        String script = NftablesScript.full(
                new MasqueradeConfig(IpNetwork.parse("10.244.1.0/24"), List.of()),
                HostPortMap.of(IpFamily.V4, List.of(WEB, DNS)));

        assertThat(script)
                .contains("elements = { tcp . 8080 : 10.244.1.7 . 80 }")
                .contains("elements = { 192.0.2.1 . udp . 53 : 10.244.1.8 . 53 }")
                .contains("ip daddr != { 10.244.1.0/24, 224.0.0.0/4 }");
    }

    @Test
    void aChangeTouchesOnlyItsElements() {
        HostPortMap before = HostPortMap.of(IpFamily.V4, List.of(WEB));
        HostPortMap after = HostPortMap.of(
                IpFamily.V4,
                List.of(new Forwarding("web", "10.244.1.9", List.of(new HostPort("tcp", "", 8080, 80))), DNS));

        assertThat(NftablesScript.delta(IpFamily.V4, before, after)).isEqualTo("""
            delete element ip troupe host_ports { tcp . 8080 : 10.244.1.7 . 80 }
            add element ip troupe host_ports { tcp . 8080 : 10.244.1.9 . 80 }
            add element ip troupe host_ports_of_address { 192.0.2.1 . udp . 53 : 10.244.1.8 . 53 }
            """);
        assertThat(NftablesScript.delta(IpFamily.V4, after, after)).isEmpty();
    }

    /** The sandbox of the former pod may still exist. */
    @Test
    void thePortLeadsToTheLaterPod() {
        Forwarding next = new Forwarding("next", "10.244.1.10", List.of(new HostPort("tcp", "0.0.0.0", 8080, 81)));

        assertThat(HostPortMap.of(IpFamily.V4, List.of(WEB, next)).anywhere())
                .containsExactly(Map.entry("tcp . 8080", "10.244.1.10 . 81"));
    }

    @Test
    void refusesWhatIsNoSubnet() {
        assertThatThrownBy(() -> new MasqueradeConfig(IpNetwork.parse("10.244.1.0"), List.of()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("10.244.1.0");
    }
}
