package dev.troupe.service.adapter;

import static dev.troupe.service.Namespaces.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.protocol.network.HostPorts.Forwarding;
import dev.troupe.protocol.network.HostPorts.HostPort;
import dev.troupe.protocol.network.PeerMachine;
import dev.troupe.service.Addressing;
import dev.troupe.service.MachineAccessKeeper;
import dev.troupe.service.Namespaces;
import dev.troupe.service.NftablesProxier;
import dev.troupe.service.NodePacketRules;
import dev.troupe.service.plan.MachineAccess;
import dev.troupe.service.plan.MasqueradeConfig;
import dev.troupe.service.plan.NftFamily;
import dev.troupe.service.plan.ServicePort;
import dev.troupe.service.plan.ServicePort.Backend;
import dev.troupe.service.plan.ServicePort.Outside;
import dev.troupe.service.plan.ServiceTable;
import dev.troupe.testkit.InNamespace;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Real connections to a machine whose addresses Services name. */
@ParameterizedClass
@EnumSource(IpFamily.class)
class ITMachineAccess {
    private static final String OWN = "192.0.2.1";
    private static final String OTHER_NODE = "192.0.2.2";
    private static final String SECOND = "192.0.2.50";
    private static final String OF_POOL = "192.0.2.240";
    private static final String POD = "10.89.1.2";

    private final IpFamily family;
    private final Addressing at;
    private final Namespaces network;
    private String node;
    private String outside;

    ITMachineAccess(IpFamily family) {
        this.family = family;
        this.at = new Addressing(family);
        this.network = new Namespaces(family);
    }

    @BeforeEach
    void connect() {
        node = network.addNode("own-n", "10.89.1.1");
        outside = network.add("own-o");
        network.link(node, OWN, outside, OTHER_NODE);
        network.ip(node, "addr add " + SECOND + "/32 dev up0");
        network.serve(network.addPod("own-p", node, POD), 8080);
        network.serve(node, 22);
        network.serve(node, 9100);
        network.serve(outside, 22);
        String asAnnounced = family == IpFamily.V4 ? "dev lo label lo:troupe" : "dev up0 metric 7117";
        network.ip(node, "addr add " + OF_POOL + "/32 " + asAnnounced);
    }

    @AfterEach
    void takeAway() throws IOException {
        network.close();
    }

    @Test
    void servicesAndHostPortsTakeNothingThatAMachineNeeds() {
        NodePacketRules packets = start();
        check(packets);
        packets.publish(new Forwarding("git", at.text(POD), List.of(new HostPort("tcp", "", 22, 8080))));
        balance(packets, List.of());
        check(packets);

        for (String address : List.of(OWN, SECOND)) {
            assertThat(server(outside, address, 22)).isEqualTo(address);
            assertThat(server(node, address, 22)).isEqualTo(address);
            assertThat(server(outside, address, 9100)).isEqualTo(address);
            assertThat(server(outside, address, 80)).isEqualTo(POD);
        }
        assertThat(server(node, OTHER_NODE, 22)).isEqualTo(OTHER_NODE);
        assertThat(server(outside, OF_POOL, 22)).isEqualTo(POD);
        assertThat(server(outside, OF_POOL, 9100)).isEqualTo(REFUSED);

        balance(packets, List.of("198.51.100.0/24"));
        assertThat(server(outside, OWN, 22))
                .as("for clients that the Service does not allow")
                .isEqualTo(OWN);
    }

    @Test
    void theRulesOfAnOlderVersionAreOverruledBeforeAnyServiceIsKnown() {
        balance(start(), List.of());
        Namespaces.run(node, "nft", NftFamily.of(family).fill("""
            flush chain $ip troupe prerouting; add rule $ip troupe prerouting jump services
            flush chain $ip troupe output
            flush chain $ip troupe received; add rule $ip troupe received ct state new $ip daddr @service_balancers goto refusal
            delete set $ip troupe machine_addresses; delete set $ip troupe machine_ports
            """));
        assertThat(server(outside, OWN, 22)).isEqualTo(POD);
        assertThat(server(outside, OWN, 9100)).isEqualTo(REFUSED);

        check(start());

        assertThat(server(outside, OWN, 22)).isEqualTo(OWN);
        assertThat(server(outside, OWN, 9100)).isEqualTo(OWN);
        assertThat(server(outside, OWN, 80)).isEqualTo(POD);
    }

    private NodePacketRules start() {
        NftablesProxier table = new NftablesProxier(
                new MasqueradeConfig(at.network("10.89.1.0/24"), List.of()),
                new NftCommand(List.of("ip", "netns", "exec", node)),
                _ -> {},
                () -> {});
        table.keepEarlierRules();
        NodePacketRules packets = new NodePacketRules();
        packets.add(table);
        packets.replaceAll(List.of()).toCompletableFuture().join();
        return packets;
    }

    private void check(NodePacketRules packets) {
        IpAddress other = at.address(OTHER_NODE);
        MachineAccess ssh = new MachineAccess(Set.of(), Set.of(), Set.of(22), Set.of());
        new InNamespace(node)
                .execute(() ->
                        new MachineAccessKeeper(ssh, packets).check(List.of(new PeerMachine("other", other, other))));
    }

    /** A Service with the ports 22 and 80, whose status names all addresses. */
    private void balance(NodePacketRules packets, List<String> sources) {
        Outside all = new Outside(
                0,
                false,
                List.of(),
                Stream.of(OWN, SECOND, OTHER_NODE, OF_POOL).map(at::address).toList(),
                sources.stream().map(at::network).toList());
        List<Backend> pod = List.of(new Backend(at.address(POD), 8080, true));
        ServiceTable table = ServiceTable.of(Stream.of(22, 80)
                .map(port -> new ServicePort("default/git", "tcp", at.address("10.96.0.7"), port, false, all, 0, pod))
                .toList());
        packets.balance(Map.of(family, Map.of("default/git", table)), List.of())
                .toCompletableFuture()
                .join();
    }

    /** The address of the server that answers. */
    private String server(String from, String address, int port) {
        Map<String, Integer> answers =
                Namespaces.ask(from, at.address(address).toInetAddress(), port, 1, Namespaces.TIMEOUT);
        return answers.keySet().iterator().next().split(" ", 2)[0];
    }
}
