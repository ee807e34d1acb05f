package dev.troupe.service.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.service.Namespaces;
import dev.troupe.service.adapter.MulticastHeartbeats;
import dev.troupe.service.bgp.Site;
import dev.troupe.service.plan.AddressClaim;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real connections to an address of each family. The test's sockets stand for the proxies, which outlive the nodes' JVMs. */
class ITClaimedAddresses {
    static final int BEAT_PORT = 7946;

    private static final List<String> ADDRESSES = List.of("10.0.0.200", "fd00::200");
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Site site = new Site();
    private final List<Process> jvms = new ArrayList<>();
    private final List<AutoCloseable> sockets = new ArrayList<>();
    private final Map<String, AddressClaim> claims = new ConcurrentHashMap<>();

    private record Connection(Socket client, Socket server) {}

    @AfterEach
    void end() throws Exception {
        jvms.forEach(Process::destroyForcibly);
        for (AutoCloseable socket : sockets) {
            socket.close();
        }
        site.close();
    }

    @Test
    void connectionsSurviveAllButAPowerCut(@TempDir Path run) throws Exception {
        open(Site.ROUTER, () -> MulticastHeartbeats.open("10.0.0.9", BEAT_PORT)).listen((_, _) -> {}, claims::put);
        List<ServerSocket> proxiesOfFirst = listen(1);
        List<ServerSocket> proxiesOfSecond = listen(2);
        Process first = start(1, run);
        awaitHolder(1);
        List<Connection> early = connect(proxiesOfFirst);
        start(2, run);
        assertStays(1, early);

        stop(first, "restart");
        assertStays(1, early);
        start(1, run).destroyForcibly().waitFor();
        assertStays(1, early);
        first = start(1, run);
        assertStays(1, early);

        stop(first, "reboot");
        awaitHolder(2);
        List<Connection> late = connect(proxiesOfSecond);
        assertStays(2, early);
        start(1, run);
        assertStays(2, late);

        site.silence(2);
        long cut = System.nanoTime();
        awaitHolder(1);
        System.out.printf("another node has the addresses after %d ms%n", (System.nanoTime() - cut) / 1_000_000);
        exchange(connect(proxiesOfFirst));

        site.reconnect(2);
        await().atMost(TIMEOUT)
                .until(() -> ADDRESSES.stream()
                        .allMatch(address -> holds(1, address) != holds(2, address)
                                && isAnnounced(holds(1, address) ? 1 : 2, address)));
    }

    private <T extends AutoCloseable> T open(int machine, Callable<T> opening) {
        T socket = Namespaces.in(site.namespace(machine), opening);
        sockets.add(socket);
        return socket;
    }

    private List<ServerSocket> listen(int node) {
        site.run(node, "sysctl -qw net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1 net.ipv4.conf.all.rp_filter=1");
        return Stream.of("10.0.0.", "fd00::")
                .map(prefix -> open(node, () -> new ServerSocket(80, 8, InetAddress.ofLiteral(prefix + node))))
                .toList();
    }

    private Process start(int node, Path run) throws IOException {
        claims.remove("10.0.0." + node);
        Process jvm = new ProcessBuilder(
                        "ip",
                        "netns",
                        "exec",
                        site.namespace(node),
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        AnnouncingNode.class.getName(),
                        Integer.toString(node),
                        Files.createDirectories(run.resolve("node-" + node)).toString())
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectErrorStream(true)
                .start();
        jvms.add(jvm);
        await().atMost(TIMEOUT)
                .failFast(() -> !jvm.isAlive())
                .until(() -> claims.get("10.0.0." + node) instanceof AddressClaim claim
                        && claim.priority() == AddressClaim.HEALTHY);
        return jvm;
    }

    private static void stop(Process jvm, String command) throws IOException {
        jvm.outputWriter().append(command).append('\n').flush();
        await().atMost(TIMEOUT).until(() -> !jvm.isAlive());
    }

    private boolean holds(int node, String address) {
        return site.run(node, "ip addr show to " + address).contains(address);
    }

    /** The router has no entry before its first connection. */
    private boolean isAnnounced(int node, String address) {
        String entry = site.run(Site.ROUTER, "ip neigh show " + address);
        return entry.isBlank() || entry.contains("02:00:00:00:00:0" + node);
    }

    private void awaitHolder(int node) {
        await().atMost(TIMEOUT)
                .until(() ->
                        ADDRESSES.stream().allMatch(address -> holds(node, address) && isAnnounced(node, address)));
    }

    /** Watches for longer than a takeover takes. */
    private void assertStays(int node, List<Connection> connections) {
        long until = System.nanoTime() + Duration.ofSeconds(4).toNanos();
        await().atMost(TIMEOUT).until(() -> {
            assertThat(ADDRESSES).allMatch(address -> holds(node, address) && !holds(3 - node, address));
            exchange(connections);
            return System.nanoTime() - until > 0;
        });
    }

    private List<Connection> connect(List<ServerSocket> proxies) throws IOException {
        List<Connection> connections = new ArrayList<>();
        for (ServerSocket proxy : proxies) {
            InetAddress address = InetAddress.ofLiteral(ADDRESSES.get(connections.size()));
            Socket client = open(Site.ROUTER, () -> new Socket(address, 80));
            proxy.setSoTimeout((int) TIMEOUT.toMillis());
            Socket server = proxy.accept();
            sockets.add(server);
            assertThat(server.getInetAddress()).isEqualTo(client.getLocalAddress());
            connections.add(new Connection(client, server));
        }
        return connections;
    }

    private static void exchange(List<Connection> connections) throws IOException {
        for (Connection connection : connections) {
            send(connection.client(), connection.server());
            send(connection.server(), connection.client());
        }
    }

    private static void send(Socket from, Socket to) throws IOException {
        byte[] data = new byte[20_000];
        from.getOutputStream().write(data);
        to.setSoTimeout((int) TIMEOUT.toMillis());
        assertThat(to.getInputStream().readNBytes(data.length)).hasSameSizeAs(data);
    }
}
