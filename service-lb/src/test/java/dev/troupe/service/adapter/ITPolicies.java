package dev.troupe.service.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.service.Addressing;
import dev.troupe.service.Namespaces;
import dev.troupe.service.plan.NftFamily;
import dev.troupe.service.policy.plan.PolicyPlan;
import dev.troupe.service.policy.plan.PolicyPod;
import dev.troupe.service.policy.plan.Sketch;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Real connections under policies, between namespaces that represent two nodes and their pods: over the bridge of one
 * node, from node to node, and through an address that is translated on the way.
 */
class ITPolicies {
    private static final String SERVICE = "10.213.96.7";
    private static final String DNS = "10.213.96.10";
    private static final String DB = "10.213.1.2";
    private static final String WEB = "10.213.1.3";
    private static final String FAR = "10.213.2.2";
    /** As with Services: packets for an unused address go to a pod, and replies return the same way. */
    private static final String BALANCE = """
        table $ip balance {
          chain prerouting {
            type nat hook prerouting priority dstnat;
            $ip daddr %1$s tcp dport 8080 dnat to %2$s
          }
          chain postrouting {
            type nat hook postrouting priority srcnat;
            ct status dnat $ip saddr %3$s.0/24 $ip daddr %3$s.0/24 masquerade
          }
        }
        """;

    /** Many times as long as allowed connections need. */
    private static final Duration DROPPED = Duration.ofMillis(200);

    private final Namespaces network = new Namespaces(IpFamily.values());
    private final Map<String, String> namespaces = new LinkedHashMap<>();
    private Addressing at = new Addressing(IpFamily.V4);
    private Node here;
    private Node there;

    /** A node's namespace, and its plan. */
    private record Node(String namespace, String subnet, PolicyPlan plan) {
        void apply(String script) throws IOException {
            if (!script.isEmpty()) {
                new NftCommand(List.of("ip", "netns", "exec", namespace)).apply(script);
            }
        }
    }

    /** The links carry both families. */
    @BeforeEach
    void connect() throws IOException {
        new BridgeNetfilter().show();
        here = node("pol-h", "10.213.1");
        there = node("pol-t", "10.213.2");
        network.link(here.namespace, "10.213.0.1", there.namespace, "10.213.0.2");
        network.ip(here.namespace, "route add 10.213.2.0/24 via 10.213.0.2", "addr add " + DNS + "/32 dev lo");
        network.ip(there.namespace, "route add 10.213.1.0/24 via 10.213.0.1");
        network.serve(here.namespace, 53);
        namespaces.put(DB, network.addPod("pol-db", here.namespace, DB));
        namespaces.put(WEB, network.addPod("pol-web", here.namespace, WEB));
        namespaces.put(FAR, network.addPod("pol-far", there.namespace, FAR));
        for (String namespace : namespaces.values()) {
            network.serve(namespace, 8080);
            network.serve(namespace, 8081);
        }
    }

    private Node node(String name, String subnet) {
        String namespace = network.addNode(name, subnet + ".1");
        for (String tables : List.of("iptables", "ip6tables")) {
            Namespaces.run(namespace, "sysctl", "-qw", "net.bridge.bridge-nf-call-" + tables + "=1");
        }
        return new Node(namespace, subnet, new PolicyPlan("pods0", ""));
    }

    /** Chooses the family of DNS, of the Service, and of the connections that the test makes. */
    private void use(IpFamily family) throws IOException {
        at = new Addressing(family);
        here = withServices(here);
        there = withServices(there);
    }

    private Node withServices(Node node) throws IOException {
        node.apply(at.text(NftFamily.of(at.family()).fill(BALANCE, SERVICE, DB, node.subnet)));
        return new Node(node.namespace, node.subnet, new PolicyPlan("pods0", at.text(DNS)));
    }

    @AfterEach
    void takeAway() throws IOException {
        network.close();
    }

    /** Every node receives all pods and policies, as from the feed. */
    private void tell(BiConsumer<Node, PolicyPlan> change) throws IOException {
        for (Node node : List.of(here, there)) {
            change.accept(node, node.plan);
            node.apply(node.plan.table().take());
        }
    }

    private void policy(String name, String spec) throws IOException {
        tell((node, plan) -> plan.policy(Sketch.policy("default", name, at.text(spec))));
    }

    private void label(String name, String address, String labels) throws IOException {
        label(name, address, labels, at.family());
    }

    private void label(String name, String address, String labels, IpFamily... families) throws IOException {
        PolicyPod pod = Sketch.pod("default", name, address, labels, "ports: [{name: http, containerPort: 8081}]");
        List<IpAddress> addresses = Stream.of(families)
                .map(family -> new Addressing(family).address(address))
                .toList();
        tell((node, plan) -> plan.pod(
                new PolicyPod(pod.key(), pod.labels(), addresses, address.startsWith(node.subnet + "."), pod.ports())));
    }

    private String namespace(String address) {
        return Objects.requireNonNull(namespaces.get(address), address);
    }

    /** The link-local address that the kernel has assigned to a pod, as a neighbour uses it. */
    private InetAddress linkAddress(String pod, String neighbour) throws IOException {
        String listed =
                Namespaces.run(namespace(pod), "ip", "-6", "-o", "addr", "show", "dev", "eth0", "scope", "link");
        return onLink(listed.replaceAll("(?s).*inet6 ([0-9a-f:]+)/.*", "$1"), neighbour);
    }

    private InetAddress onLink(String address, String pod) throws IOException {
        String index = Namespaces.run(namespace(pod), "cat", "/sys/class/net/eth0/ifindex");
        return Inet6Address.getByAddress(
                null, InetAddress.ofLiteral(address).getAddress(), Integer.parseInt(index.strip()));
    }

    private boolean reaches(String from, String to, int port) {
        return reaches(namespace(from), at.address(to).toInetAddress(), port);
    }

    private static boolean reaches(String namespace, InetAddress to, int port) {
        return Namespaces.ask(namespace, to, port, 1, Namespaces.TIMEOUT).keySet().stream()
                .noneMatch(List.of(Namespaces.SILENT, Namespaces.REFUSED)::contains);
    }

    private boolean isKept(String from, String to, int port) {
        return isKept(from, at.address(to).toInetAddress(), port);
    }

    private boolean isKept(String from, InetAddress to, int port) {
        return Namespaces.ask(namespace(from), to, port, 1, DROPPED).containsKey(Namespaces.SILENT);
    }

    /** Whether one datagram arrives, which needs no answer. */
    private boolean arrives(String from, InetAddress source, String to, InetAddress destination, Duration timeout)
            throws IOException {
        try (DatagramSocket sender = Namespaces.in(namespace(from), () -> new DatagramSocket(0, source));
                DatagramSocket receiver = Namespaces.in(namespace(to), DatagramSocket::new)) {
            if (destination.isMulticastAddress()) {
                NetworkInterface device = Namespaces.in(namespace(to), () -> NetworkInterface.getByName("eth0"));
                receiver.joinGroup(new InetSocketAddress(destination, 0), device);
            }
            receiver.setSoTimeout((int) timeout.toMillis());
            sender.send(new DatagramPacket(new byte[1], 1, destination, receiver.getLocalPort()));
            receiver.receive(new DatagramPacket(new byte[1], 1));
            return true;
        } catch (SocketTimeoutException dropped) {
            return false;
        }
    }

    /** The ways over the bridge that no policy can name: to an isolated pod, and from it. */
    private List<Boolean> sideways(Duration timeout) throws IOException {
        InetAddress web = new Addressing(IpFamily.V6).address(WEB).toInetAddress();
        return List.of(
                arrives(WEB, web, DB, linkAddress(DB, WEB), timeout),
                arrives(WEB, web, DB, onLink("ff02::1", WEB), timeout),
                arrives(DB, linkAddress(DB, DB), WEB, web, timeout));
    }

    @Test
    void whenPodsGainIpv6AnIsolatedPodIsOpenInNeitherFamily() throws Exception {
        use(IpFamily.V4);
        assertThat(sideways(Namespaces.TIMEOUT)).containsOnly(true);
        label("db", DB, "{app: db}");
        policy("deny", "{podSelector: {matchLabels: {app: db}}, policyTypes: [Ingress, Egress]}");

        label("web", WEB, "{app: web}", IpFamily.values());
        assertThat(sideways(DROPPED)).as("a pod from before, with IPv4 alone").containsOnly(false);

        label("db", DB, "{app: other}", IpFamily.values());
        label("far", FAR, "{app: far}", IpFamily.values());
        policy(
                "deny",
                "{podSelector: {matchLabels: {app: other}}, ingress: [{from: [{ipBlock: {cidr: '::/0'}}], ports: [{port: 8081}]}]}");
        assertThat(isKept(WEB, DB, 8081)).as("a block of the other family").isTrue();
        at = new Addressing(IpFamily.V6);
        Namespaces.run(namespace(WEB), "ip", "neigh", "flush", "all");
        Namespaces.run(namespace(DB), "ip", "neigh", "flush", "all");
        assertThat(reaches(WEB, DB, 8081)).as("after neighbour discovery").isTrue();
        assertThat(isKept(WEB, DB, 8080)).isTrue();
        assertThat(isKept(FAR, DB, 8080)).isTrue();
        assertThat(sideways(DROPPED)).as("a pod with both").containsOnly(false);
    }

    @ParameterizedTest
    @EnumSource(IpFamily.class)
    void policiesHoldOnTheBridgeBetweenNodesAndBehindServices(IpFamily family) throws Exception {
        use(family);
        label("db", DB, "{app: db}");
        label("web", WEB, "{app: web}");
        label("far", FAR, "{app: far}");
        assertThat(reaches(WEB, DB, 8080)).as("open, over the bridge").isTrue();
        assertThat(reaches(FAR, DB, 8080)).as("open, between nodes").isTrue();
        assertThat(reaches(WEB, SERVICE, 8080)).as("open, by the Service").isTrue();
        assertThat(reaches(DB, DNS, 53)).as("open, to the node's DNS").isTrue();

        InetAddress link = linkAddress(DB, WEB);
        assertThat(reaches(namespace(WEB), link, 8080)).isTrue();

        policy("deny", "{podSelector: {matchLabels: {app: db}}, policyTypes: [Ingress, Egress]}");
        assertThat(isKept(WEB, link, 8080)).as("by the address of the link").isTrue();
        assertThat(isKept(WEB, DB, 8080)).as("over the bridge").isTrue();
        assertThat(isKept(FAR, DB, 8080)).as("between nodes").isTrue();
        assertThat(isKept(FAR, SERVICE, 8080)).as("by the Service").isTrue();
        assertThat(isKept(DB, FAR, 8080)).as("egress").isTrue();
        assertThat(isKept(DB, WEB, 8080)).as("egress over the bridge").isTrue();
        assertThat(reaches(here.namespace, at.address(DB).toInetAddress(), 8080))
                .as("from its own node")
                .isTrue();
        assertThat(reaches(DB, SERVICE, 8080)).as("itself through its Service").isTrue();
        assertThat(reaches(FAR, WEB, 8080)).as("another pod").isTrue();

        allowDns();
        allowByLabels();
        allowByBlocks();
    }

    private void allowDns() throws IOException {
        assertThat(isKept(DB, DNS, 53)).as("DNS at the node").isTrue();
        policy("dns", """
            {podSelector: {matchLabels: {app: db}}, policyTypes: [Egress],
             egress: [{to: [{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}],
                       ports: [{port: dns-tcp}]}]}
            """);
        assertThat(reaches(DB, DNS, 53)).as("DNS by the labels of CoreDNS").isTrue();
        tell((node, plan) -> plan.policyGone(Sketch.policyKey("default", "dns")));
    }

    private void allowByLabels() throws IOException {
        policy("allow", """
            {podSelector: {matchLabels: {app: db}},
             ingress: [{from: [{podSelector: {matchLabels: {may: come}}}], ports: [{port: 8080}]}]}
            """);
        assertThat(isKept(FAR, DB, 8080)).isTrue();
        label("web", WEB, "{app: web, may: come}");
        label("far", FAR, "{app: far, may: come}");
        assertThat(reaches(WEB, DB, 8080)).as("over the bridge").isTrue();
        assertThat(reaches(FAR, DB, 8080)).as("between nodes").isTrue();
        assertThat(reaches(WEB, SERVICE, 8080)).as("by the Service").isTrue();
        assertThat(reaches(FAR, SERVICE, 8080))
                .as("by the Service, between nodes")
                .isTrue();
        assertThat(isKept(FAR, DB, 8081)).as("another port").isTrue();
        assertThat(isKept(WEB, DB, 8081)).as("another port").isTrue();
        label("far", FAR, "{app: far}");
        assertThat(isKept(FAR, DB, 8080)).as("without the label").isTrue();
    }

    private void allowByBlocks() throws IOException {
        policy("deny", """
            {podSelector: {matchLabels: {app: db}}, policyTypes: [Egress],
             egress: [{to: [{ipBlock: {cidr: '10.213.0.0/16', except: ['10.213.1.0/24']}}]},
                      {ports: [{port: http}]}]}
            """);
        assertThat(reaches(DB, FAR, 8080)).as("a block").isTrue();
        assertThat(isKept(DB, WEB, 8080)).as("its exception").isTrue();
        assertThat(reaches(DB, WEB, 8081)).as("a named port").isTrue();

        // With all kinds of rules; nft refuses what it does not understand.
        policy("forms".repeat(40), """
            {podSelector: {}, policyTypes: [Ingress, Egress],
             ingress: [{ports: [{port: 80}, {port: 79, endPort: 90}, {protocol: UDP, port: 53}, {protocol: SCTP},
                                {protocol: SCTP, port: 7, endPort: 9}, {protocol: UDP}, {port: none}]},
                       {from: [{ipBlock: {cidr: '0.0.0.0/0'}}, {ipBlock: {cidr: '10.0.0.7/8', except: ['10.0.0.0/9']}},
                               {namespaceSelector: {}, podSelector: {matchLabels: {a: b}}}]}],
             egress: [{to: [{ipBlock: {cidr: '0.0.0.0/0', except: ['10.213.2.0/24', '10.0.0.0/16']}}],
                       ports: [{protocol: UDP, port: none}]}]}
            """);
        assertThat(isKept(WEB, FAR, 8080)).isTrue();
        tell((node, plan) -> {
            for (String name : List.of("deny", "allow", "forms".repeat(40))) {
                plan.policyGone(Sketch.policyKey("default", name));
            }
        });
        assertThat(reaches(FAR, DB, 8080)).isTrue();
        assertThat(Namespaces.run(here.namespace, "nft", "list", "tables")).doesNotContain("troupe_policies");
    }
}
