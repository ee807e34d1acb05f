package dev.troupe.service.adapter;

import static dev.troupe.service.Namespaces.REFUSED;
import static dev.troupe.service.Namespaces.SILENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;
import dev.troupe.protocol.network.HostPorts.Forwarding;
import dev.troupe.protocol.network.HostPorts.HostPort;
import dev.troupe.service.Addressing;
import dev.troupe.service.Namespaces;
import dev.troupe.service.NftablesProxier;
import dev.troupe.service.plan.FirewallExceptions;
import dev.troupe.service.plan.MasqueradeConfig;
import dev.troupe.service.plan.NftFamily;
import dev.troupe.service.plan.ServicePort;
import dev.troupe.service.plan.ServicePort.Backend;
import dev.troupe.service.plan.ServicePort.Outside;
import dev.troupe.service.plan.ServiceTable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Real connections to Services between namespaces that represent pods on a bridge, their node, and an outside host. */
@ParameterizedClass
@EnumSource(IpFamily.class)
class ITServices {
    private static final String CLUSTER_IP = "10.96.0.7";
    private static final String BALANCER = "192.0.2.240";
    private static final int NODE_PORT = 30_080;
    private static final Outside NODE_PORT_ONLY = new Outside(NODE_PORT, false, List.of(), List.of(), List.of());

    private final IpFamily family;
    private final Addressing at;
    private final Namespaces network;
    private String client;
    private String pods;
    private String node;
    private String outside;
    private NftablesProxier packets;

    ITServices(IpFamily family) {
        this.family = family;
        this.at = new Addressing(family);
        this.network = new Namespaces(family);
    }

    @BeforeEach
    void connect() {
        node = network.addNode("svc-n", "10.89.1.1");
        client = network.addPod("svc-c", node, "10.89.1.100");
        pods = network.addPod("svc-p", node, "10.89.1.2");
        addresses().stream().skip(1).forEach(address -> network.ip(pods, "addr add " + address + "/24 dev eth0"));
        outside = network.add("svc-o");
        network.link(node, "192.0.2.1", outside, "192.0.2.2");
        // As the overlay does on a node: packets must have a route before they can be rejected.
        network.ip(node, "route add 10.96.0.0/12 dev up0");
        install(true);
        network.serve(pods, 8080);
    }

    private void install(boolean bridgeShown) {
        String setting = "net.bridge.bridge-nf-call-" + NftFamily.of(family).ip() + "tables=";
        Namespaces.run(node, "sysctl", "-qw", setting + (bridgeShown ? "1" : "0"));
        packets = new NftablesProxier(
                new MasqueradeConfig(
                        at.network("10.89.1.0/24"),
                        List.of(at.network("10.89.0.0/16")),
                        at.network("10.96.0.0/12"),
                        bridgeShown),
                new NftCommand(List.of("ip", "netns", "exec", node)),
                new ConntrackCommand(family, List.of("ip", "netns", "exec", node, "conntrack")),
                () -> {});
        packets.keepEarlierRules();
        packets.replaceAll(List.of()).toCompletableFuture().join();
    }

    @BeforeAll
    static void loadBridgeNetfilter() throws IOException {
        new BridgeNetfilter().show();
    }

    @AfterEach
    void takeAway() throws IOException {
        network.close();
    }

    private static List<String> addresses() {
        return IntStream.range(2, 7).mapToObj(i -> "10.89.1." + i).toList();
    }

    private void balance(int affinitySeconds, List<String> backends) {
        balance("tcp", NODE_PORT_ONLY, affinitySeconds, backends);
    }

    private void balance(String protocol, Outside outside, int affinitySeconds, List<String> backends) {
        balance(port(CLUSTER_IP, protocol, outside, affinitySeconds, backends), Map.of(), List.of());
    }

    private ServicePort port(String clusterIp, String protocol, Outside outside, int affinity, List<String> backends) {
        List<Backend> all = backends.stream()
                .map(address -> new Backend(at.address(address), 8080, true))
                .toList();
        return new ServicePort("default/web", protocol, at.address(clusterIp), 80, false, outside, affinity, all);
    }

    private void balance(ServicePort port, Map<String, IpAddress> machines, List<IpNetwork> serviceCidrs) {
        packets.balance(Map.of("default/web", ServiceTable.of(List.of(port), machines)), serviceCidrs)
                .toCompletableFuture()
                .join();
    }

    @Test
    void everyBackendGetsItsShare() {
        balance(0, addresses());
        Map<String, Integer> counts = ask(client, CLUSTER_IP, 80, 2500);
        assertThat(counts).hasSize(5);
        assertThat(counts.values()).allSatisfy(count -> assertThat(count).isBetween(400, 600));
    }

    @Test
    void aServiceFollowsItsPodsAndRefusesWithoutAny() {
        balance(0, List.of("10.89.1.2"));
        assertThat(backends(ask(client, CLUSTER_IP, 80, 5))).containsExactly("10.89.1.2");
        assertThat(ask(outside, "192.0.2.1", NODE_PORT, 5)).containsOnlyKeys("10.89.1.2 10.89.1.1");
        balance(0, List.of("10.89.1.3", "10.89.1.4"));
        assertThat(backends(ask(client, CLUSTER_IP, 80, 40))).containsExactly("10.89.1.3", "10.89.1.4");
        balance(0, List.of());
        assertThat(ask(client, CLUSTER_IP, 80, 2)).containsOnlyKeys(REFUSED);
        assertThat(ask(outside, "192.0.2.1", NODE_PORT, 2)).containsOnlyKeys(REFUSED);
        assertThat(Namespaces.run(node, "nft", "list", "ruleset")).doesNotContain(at.text("10.89.1.3 . 8080"));
    }

    @Test
    void aFurtherRangeIsServedAndRefusesItsUnusedAddresses() {
        network.ip(node, "route add 203.0.113.0/24 dev up0");
        List<IpNetwork> ranges =
                List.of(at.network("203.0.113.0/25"), at.network("203.0.113.0/24"), at.network("10.96.0.0/16"));
        balance(port("203.0.113.10", "tcp", NODE_PORT_ONLY, 0, List.of("10.89.1.2")), Map.of(), ranges);

        for (String from : List.of(client, node)) {
            assertThat(backends(ask(from, "203.0.113.10", 80, 1))).containsExactly("10.89.1.2");
            assertThat(ask(from, "203.0.113.200", 80, 1)).containsOnlyKeys(REFUSED);
            assertThat(ask(from, "10.97.0.1", 80, 1)).containsOnlyKeys(REFUSED);
        }
        balance(0, List.of());
        assertThat(Namespaces.run(node, "nft", "list", "ruleset")).doesNotContain(at.text("203.0.113.0"));
    }

    @Test
    void betweenPodsOfOneNodeTheClientKeepsItsAddressIfTheKernelShowsBridgedPackets() {
        balance(0, List.of("10.89.1.2"));
        assertThat(ask(client, CLUSTER_IP, 80, 3)).containsOnlyKeys("10.89.1.2 10.89.1.100");
        install(false);
        balance(0, List.of("10.89.1.2"));
        assertThat(ask(client, CLUSTER_IP, 80, 3)).containsOnlyKeys("10.89.1.2 10.89.1.1");
        assertThat(ask(pods, CLUSTER_IP, 80, 3)).containsOnlyKeys("10.89.1.2 10.89.1.1");
    }

    @Test
    void aPodReachesItselfThroughItsService() {
        network.serve(client, 8080);
        balance(0, List.of("10.89.1.100"));
        assertThat(ask(client, CLUSTER_IP, 80, 3)).containsOnlyKeys("10.89.1.100 10.89.1.1");
    }

    @Test
    void aClientStaysWithItsBackend() {
        balance(600, addresses());
        assertThat(backends(ask(client, CLUSTER_IP, 80, 100))).singleElement().isIn(addresses());
    }

    @Test
    void addressesFromOutsideLeadToPodsAndNowhereElse() {
        network.ip(node, "addr add " + BALANCER + "/32 dev lo");
        network.ip(outside, "route add 192.0.2.9 via 192.0.2.1", "route add " + BALANCER + " via 192.0.2.1");
        network.serve(node, 8080);
        balance("tcp", localFor("192.0.2.2/32"), 0, List.of("10.89.1.2"));
        assertThat(ask(outside, BALANCER, 80, 3))
                .as("the client keeps its address")
                .containsOnlyKeys("10.89.1.2 192.0.2.2");
        assertThat(ask(outside, BALANCER, 8080, 1)).containsOnlyKeys(REFUSED);
        assertThat(ask(outside, "192.0.2.9", 80, 2)).containsOnlyKeys("10.89.1.2 192.0.2.2");

        balance("tcp", localFor("192.0.2.3/32"), 0, List.of("10.89.1.2"));
        assertThat(Namespaces.ask(outside, at.address(BALANCER).toInetAddress(), 80, 1, Duration.ofMillis(300)))
                .containsOnlyKeys(SILENT);
    }

    private Outside localFor(String sources) {
        return new Outside(
                0, true, List.of(at.address("192.0.2.9")), List.of(at.address(BALANCER)), List.of(at.network(sources)));
    }

    /** The only backend is one of the node {@code other}, which is the outside host. */
    private void balanceElsewhere(int affinitySeconds, Map<String, IpAddress> machines) {
        Outside local = new Outside(NODE_PORT, true, List.of(), List.of(at.address(BALANCER)), List.of());
        Backend backend = new Backend(at.address("10.89.1.2"), 8080, false, true, false, "other");
        ServicePort port = new ServicePort(
                "default/web", "tcp", at.address(CLUSTER_IP), 80, true, local, affinitySeconds, List.of(backend));
        balance(port, machines, List.of());
    }

    @Test
    void withALocalPolicyTheNodeAndItsPodsReachBackendsOfOtherNodes() {
        network.ip(node, "addr add " + BALANCER + "/32 dev lo");
        String otherFamily = family == IpFamily.V4 ? "fd00::2" : "192.0.2.2";
        balanceElsewhere(0, Map.of("other", IpAddress.parse(otherFamily)));
        assertThat(ask(client, "192.0.2.1", NODE_PORT, 1)).containsOnlyKeys("10.89.1.2 10.89.1.100");
        assertThat(ask(node, "192.0.2.1", NODE_PORT, 1)).containsOnlyKeys("10.89.1.2 10.89.1.1");
        balanceElsewhere(600, Map.of("other", at.address("192.0.2.2")));
        assertThat(ask(client, BALANCER, 80, 1)).containsOnlyKeys("10.89.1.2 10.89.1.100");
        assertThat(ask(node, BALANCER, 80, 1)).containsOnlyKeys("10.89.1.2 10.89.1.1");

        network.serve(outside, NODE_PORT);
        assertThat(ask(node, "192.0.2.1", NODE_PORT, 1))
                .as("through the other node's port, so that the node keeps its address")
                .containsOnlyKeys("192.0.2.2 192.0.2.1");
    }

    @Test
    void aUdpClientThatGoesOnSendingFindsTheNextBackend() throws IOException {
        network.serveUdp(pods, at.address("10.89.1.2"), 8080);
        network.serveUdp(pods, at.address("10.89.1.3"), 8080);
        balance("udp", NODE_PORT_ONLY, 0, List.of("10.89.1.2"));
        try (DatagramSocket inside = Namespaces.in(client, DatagramSocket::new);
                DatagramSocket far = Namespaces.in(outside, DatagramSocket::new)) {
            assertThat(say(inside, CLUSTER_IP, 80)).isEqualTo("10.89.1.2");
            assertThat(say(far, "192.0.2.1", NODE_PORT)).isEqualTo("10.89.1.2");
            balance("udp", NODE_PORT_ONLY, 0, List.of("10.89.1.3"));
            // Nobody has to wait until the kernel's entry expires.
            awaitBackend(inside, CLUSTER_IP, 80, "10.89.1.3");
            awaitBackend(far, "192.0.2.1", NODE_PORT, "10.89.1.3");

            install(true); // the backend is replaced while the node restarts
            balance("udp", NODE_PORT_ONLY, 0, List.of("10.89.1.2"));
            awaitBackend(inside, CLUSTER_IP, 80, "10.89.1.2");
            awaitBackend(far, "192.0.2.1", NODE_PORT, "10.89.1.2");
        }
    }

    /** An answer is lost if the kernel's entry is deleted while it is on its way, so the client asks again. */
    private void awaitBackend(DatagramSocket socket, String address, int port, String backend) {
        await().ignoreException(SocketTimeoutException.class)
                .until(() -> say(socket, address, port, Duration.ofSeconds(1)).equals(backend));
    }

    private String say(DatagramSocket socket, String address, int port) throws IOException {
        return say(socket, address, port, Namespaces.TIMEOUT);
    }

    /** Sends more than one packet holds. */
    private String say(DatagramSocket socket, String address, int port, Duration timeout) throws IOException {
        socket.setSoTimeout((int) timeout.toMillis());
        socket.send(new DatagramPacket(new byte[3000], 3000, at.address(address).toInetAddress(), port));
        DatagramPacket answer = new DatagramPacket(new byte[100], 100);
        socket.receive(answer);
        return new String(answer.getData(), 0, answer.getLength(), StandardCharsets.UTF_8);
    }

    @Test
    void aPodReachesTheOutsideUnderItsNodesAddressAndOtherPodsUnderItsOwn() {
        network.serve(outside, 7000);

        assertThat(ask(client, "192.0.2.2", 7000, 1)).containsOnlyKeys("192.0.2.2 192.0.2.1");
        assertThat(ask(client, "10.89.1.2", 8080, 1)).containsOnlyKeys("10.89.1.2 10.89.1.100");
    }

    @Test
    void aMasqueradedPacketLosesItsMark() {
        Namespaces.run(node, "nft", """
            table inet later { chain leaving { type filter hook postrouting priority 200; meta l4proto tcp meta mark != 0 counter; }; }""");
        balance(0, List.of("10.89.1.2"));

        assertThat(ask(outside, "192.0.2.1", NODE_PORT, 1)).containsOnlyKeys("10.89.1.2 10.89.1.1");
        assertThat(Namespaces.run(node, "nft", "list table inet later")).contains("packets 0 ");
    }

    @Test
    void behindAFirewallNeighboursReachOnlyPublishedPorts() {
        FirewallExceptions exceptions =
                FirewallExceptions.ofOverlay("pods0", "overlay0", at.text("10.89.0.0/16"), "10.96.0.10");
        String iptables = exceptions.iptables() + "-nft";
        Namespaces.run(node, iptables, "-P", "FORWARD", "DROP");
        Namespaces.run(node, iptables, "-N", "DOCKER-USER");
        Namespaces.run(node, iptables, "-A", "FORWARD", "-j", "DOCKER-USER");
        assertThat(Namespaces.in(node, () -> OtherFirewalls.open(exceptions))).isEmpty();
        network.ip(outside, "route add default via 192.0.2.1");
        network.serve(outside, 7000);
        balance(0, List.of("10.89.1.2"));

        assertThat(backends(ask(outside, "192.0.2.1", NODE_PORT, 1))).containsExactly("10.89.1.2");
        assertThat(backends(ask(client, CLUSTER_IP, 80, 1))).containsExactly("10.89.1.2");
        assertThat(backends(ask(client, "192.0.2.2", 7000, 1))).containsExactly("192.0.2.2");
        assertSilent("10.89.1.2", 8080);
        assertSilent(CLUSTER_IP, 80);

        Namespaces.run(node, iptables, "-A", "DOCKER-USER", "-i", "up0", "-j", "DROP");
        assertSilent("192.0.2.1", NODE_PORT);
    }

    private void assertSilent(String address, int port) {
        assertThat(Namespaces.ask(outside, at.address(address).toInetAddress(), port, 1, Duration.ofMillis(300)))
                .containsOnlyKeys(SILENT);
    }

    @Test
    void aHostPortLeadsToThePodUntilItIsWithdrawn() {
        network.serve(client, 80);
        List<HostPort> ports = List.of(
                new HostPort("tcp", "", 8080, 80),
                new HostPort("tcp", at.text("192.0.2.1"), 8081, 80),
                new HostPort("tcp", family == IpFamily.V4 ? "::" : "0.0.0.0", 8082, 80));
        packets.publish(new Forwarding("web", at.text("10.89.1.100"), ports))
                .toCompletableFuture()
                .join();

        assertThat(ask(outside, "192.0.2.1", 8080, 1)).containsOnlyKeys("10.89.1.100 192.0.2.2");
        assertThat(ask(node, "192.0.2.1", 8081, 1)).containsOnlyKeys("10.89.1.100 192.0.2.1");
        assertThat(ask(client, "10.89.1.1", 8080, 1)).containsOnlyKeys("10.89.1.100 10.89.1.1");
        assertThat(ask(client, "10.89.1.1", 8081, 1)).containsOnlyKeys(REFUSED);
        assertThat(ask(outside, "192.0.2.1", 8082, 1)).containsOnlyKeys(REFUSED);
        assertThat(Namespaces.ask(node, InetAddress.ofLiteral("::1"), 8080, 1, Namespaces.TIMEOUT))
                .as("so that a client of localhost tries 127.0.0.1 next")
                .containsOnlyKeys(REFUSED);

        packets.withdraw("web").toCompletableFuture().join();
        assertThat(ask(outside, "192.0.2.1", 8080, 1)).containsOnlyKeys(REFUSED);
    }

    private static List<String> backends(Map<String, Integer> answers) {
        return answers.keySet().stream()
                .map(answer -> answer.split(" ", 2)[0])
                .distinct()
                .toList();
    }

    private Map<String, Integer> ask(String namespace, String address, int port, int times) {
        return Namespaces.ask(namespace, at.address(address).toInetAddress(), port, times, Namespaces.TIMEOUT);
    }
}
