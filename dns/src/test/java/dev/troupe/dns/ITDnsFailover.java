package dev.troupe.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.Json;
import dev.troupe.host.network.Nftables;
import dev.troupe.protocol.network.PeerMachine;
import dev.troupe.service.Addressing;
import dev.troupe.service.Namespaces;
import dev.troupe.service.adapter.MachineProbe;
import dev.troupe.service.adapter.TakenPorts;
import dev.troupe.service.plan.DnsFailoverScript;
import dev.troupe.service.plan.NftFamily;
import dev.troupe.testkit.InNamespace;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Real queries between namespaces that represent three nodes, and a pod of the first. Each node gives another answer. */
@ParameterizedClass
@EnumSource(IpFamily.class)
class ITDnsFailover {
    private static final int TIMEOUT_MILLIS = 500;

    private final Namespaces network;
    private final String link;
    private final String pod;
    private final List<Node> nodes;
    private final Node first;
    private final Addressing at;
    private final IpAddress dnsAddress;
    private final InetSocketAddress nameServer;
    private final List<AutoCloseable> opened = new ArrayList<>();

    /** Some resolvers use one socket for ever. */
    private DatagramSocket lasting;

    @TempDir
    private Path directory;

    ITDnsFailover(IpFamily family) {
        at = new Addressing(family);
        network = new Namespaces(family);
        link = network.add("dns-l");
        pod = network.add("dns-p");
        dnsAddress = at.address("10.96.0.10");
        nameServer = new InetSocketAddress(dnsAddress.toInetAddress(), 53);
        nodes = List.of(new Node(1), new Node(2), new Node(3));
        first = nodes.getFirst();
    }

    private record Jvm(ClusterDns dns, DnsServer server, DnsFailover failover) {}

    private final class Node {
        private final int number;
        private final String namespace;
        private final PeerMachine machine;
        private @Nullable Jvm jvm;
        private volatile boolean paused;

        Node(int number) {
            this.number = number;
            this.namespace = number == 1 ? network.addRouter("dns-1") : network.add("dns-" + number);
            IpAddress address = at.address("10.89." + number + ".0");
            this.machine = new PeerMachine("node-" + number, address, address);
        }

        void connect() {
            network.ip(namespace, "link add overlay0 type veth peer name n" + number + " netns " + link);
            network.ip(link, "link set n" + number + " master br0 up");
            network.ip(namespace, "addr add 10.89." + number + ".0/16 dev overlay0");
            network.ip(namespace, "link set overlay0 up");
            network.ip(namespace, "addr add 10.96.0.10/32 dev lo");
        }

        void start() throws Exception {
            ClusterDns started = new ClusterDns("cluster.local");
            DnsFailoverScript script = new DnsFailoverScript(dnsAddress, "overlay0", machine.overlayAddress());
            Nftables rules = new Nftables(List.of("ip", "netns", "exec", namespace), System.err::println);
            DnsServer server = in(
                    namespace,
                    () -> started.serve(
                            dnsAddress.toInetAddress(), 53, directory.resolve("none"), true, new TakenPorts()));
            DnsFailover failover = in(
                    namespace,
                    () -> DnsFailover.start(script, rules::apply, () -> !paused && started.isServing(), Runnable::run));
            jvm = new Jvm(started, server, failover);
            opened.addAll(List.of(server, failover));
            failover.use(nodes.stream()
                    .filter(other -> other.number != number)
                    .map(other -> other.machine)
                    .toList());
        }

        Jvm jvm() {
            return Objects.requireNonNull(jvm);
        }

        void load() {
            jvm().dns().update("default/web", Json.read("""
                {"metadata": {"namespace": "default", "name": "web"}, "spec": {"clusterIP": "10.96.1.%d"}}
                """.formatted(number)), List.of());
            jvm().dns().complete();
        }

        void crash() {
            jvm().server().close();
        }
    }

    @BeforeEach
    void connect() throws Exception {
        network.ip(link, "link add br0 up type bridge");
        for (Node node : nodes) {
            node.connect();
            node.start();
            node.load();
        }
        network.ip(first.namespace, "link add pods0 up type veth peer name eth0 netns " + pod);
        network.ip(first.namespace, "addr add 10.89.1.129/25 dev pods0");
        network.ip(pod, "addr add 10.89.1.130/25 dev eth0");
        network.ip(pod, "link set eth0 up");
        network.ip(pod, "route add default via 10.89.1.129");
        network.ip(nodes.get(1).namespace, "route add 10.89.1.128/25 via 10.89.1.0");
        network.ip(nodes.get(2).namespace, "route add 10.89.1.128/25 via 10.89.1.0");
        lasting = in(pod, DatagramSocket::new);
        opened.add(lasting);
        awaitAnswersOf(1);
    }

    @AfterEach
    void takeAway() throws Exception {
        for (AutoCloseable part : opened) {
            part.close();
        }
        network.close();
    }

    @Test
    void aNeighbourAnswersWhileTheJvmIsPaused() throws Exception {
        first.paused = true;
        awaitAnswersOf(2);

        first.paused = false;
        awaitAnswersOf(1);
    }

    @Test
    void aJvmThatStopsHandsOverAtOnce() {
        first.jvm().failover().close();

        assertThat(serving()).doesNotContain(dnsAddress.toString());
        awaitAnswersOf(2);
    }

    private String serving() {
        return Namespaces.run(
                first.namespace, "nft", NftFamily.of(at.family()).fill("list set $ip troupe_dns serving"));
    }

    @Test
    void aJvmThatStartsTakesOverOnlyWithItsNames() throws Exception {
        first.crash();
        awaitAnswersOf(2);

        first.start();
        awaitAnswersOf(2);
        assertThat(first.jvm().dns().isServing()).isFalse();

        first.load();
        awaitAnswersOf(1);
    }

    @Test
    void aNeighbourThatIsAwayIsAvoided() throws Exception {
        first.crash();
        awaitAnswersOf(2);

        network.ip(link, "link set n2 down");

        awaitAnswersOf(3);
    }

    @Test
    void withoutAnyServerQueriesAreNotRefused() {
        nodes.forEach(Node::crash);
        network.ip(link, "link set n1 down");
        await().atMost(Duration.ofMinutes(1)).until(() -> !serving().contains("elements"));

        assertThatThrownBy(() -> in(pod, this::askByTcp)).hasCauseInstanceOf(SocketTimeoutException.class);
        assertThatThrownBy(() -> in(pod, this::askByUdp)).hasCauseInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void aMachineIsReachableWithoutItsJvmButNotWithoutItsLink() throws Exception {
        Callable<Boolean> probe = () -> in(first.namespace, () -> new MachineProbe(10_250).test(nodes.get(1).machine));
        nodes.get(1).crash();
        await().atMost(Duration.ofMinutes(1)).until(probe);

        network.ip(link, "link set n2 down");

        assertThat(probe.call()).isFalse();
    }

    private void awaitAnswersOf(int node) {
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(List.of(
                                ask(lasting),
                                in(pod, this::askByUdp),
                                in(pod, this::askByTcp),
                                in(first.namespace, this::askByUdp),
                                in(first.namespace, this::askByTcp)))
                        .containsOnly("10.96.1." + node));
    }

    private String askByUdp() throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            return ask(socket);
        }
    }

    private String ask(DatagramSocket socket) throws IOException {
        Message query = query();
        socket.connect(nameServer);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.send(new DatagramPacket(query.toWire(), query.toWire().length));
        while (true) {
            DatagramPacket packet = new DatagramPacket(new byte[512], 512);
            socket.receive(packet);
            Message answer = new Message(packet.getData());
            if (answer.getHeader().getID() == query.getHeader().getID()) {
                return address(answer);
            }
        }
    }

    private String askByTcp() throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(nameServer, TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            byte[] query = query().toWire();
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeShort(query.length);
            out.write(query);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            return address(new Message(in.readNBytes(in.readUnsignedShort())));
        }
    }

    private static Message query() {
        return Message.newQuery(
                Record.newRecord(Name.fromConstantString("web.default.svc.cluster.local."), Type.A, DClass.IN));
    }

    private static String address(Message answer) {
        return answer.getSection(Section.ANSWER).getFirst().rdataToString();
    }

    private static <T> T in(String namespace, Callable<T> work) throws ExecutionException, InterruptedException {
        FutureTask<T> task = new FutureTask<>(work);
        new InNamespace(namespace).execute(task);
        return task.get();
    }
}
