package dev.troupe.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.IpAddress;
import dev.troupe.api.Json;
import dev.troupe.protocol.network.PeerMachine;
import dev.troupe.service.adapter.EndpointProbe;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReachabilityTest {
    private static final PeerMachine SECOND = machine(2);
    private static final PeerMachine THIRD = machine(3);

    private final Set<PeerMachine> poweredOff = ConcurrentHashMap.newKeySet();
    private boolean leased = true;
    private CompletableFuture<Long> head = CompletableFuture.completedFuture(7L);
    private Set<PeerMachine> unreachable = Set.of();
    private final Reachability reachability =
            new Reachability(() -> leased, () -> head, machine -> !poweredOff.contains(machine));

    private static PeerMachine machine(int number) {
        return new PeerMachine(
                "node-" + number, IpAddress.parse("192.0.2." + number), IpAddress.parse("10.17." + number + ".0"));
    }

    @BeforeEach
    void begin() {
        reachability.follow(getClass(), machines -> unreachable = machines);
        reachability.use(List.of(SECOND, THIRD));
        poweredOff.add(SECOND);
    }

    private Set<PeerMachine> check() {
        reachability.check();
        return unreachable;
    }

    @Test
    void aControlPlaneThatAnswersDecidesAlone() {
        assertThat(check()).isEmpty();
    }

    @Test
    void withoutALeaseAMachineIsAvoidedUntilItIsBack() {
        leased = false;
        assertThat(check()).containsExactly(SECOND);
        poweredOff.clear();
        assertThat(check()).isEmpty();
    }

    @Test
    void controlNodesWithoutTheirDatabaseDoNotAnswer() {
        head = new CompletableFuture<>();
        assertThat(check()).containsExactly(SECOND);
    }

    @Test
    void aLargeClusterIsProbedInTurnsAndAsksTheControlPlaneOnceARound() {
        List<PeerMachine> machines = IntStream.rangeClosed(1, 150)
                .mapToObj(ReachabilityTest::machine)
                .toList();
        poweredOff.add(machine(150));
        AtomicInteger asked = new AtomicInteger();
        AtomicInteger probed = new AtomicInteger();
        Reachability large = new Reachability(
                () -> leased,
                () -> CompletableFuture.completedFuture((long) asked.incrementAndGet()),
                machine -> probed.incrementAndGet() > 0 && !poweredOff.contains(machine));
        large.follow(getClass(), found -> unreachable = found);
        large.use(machines);

        IntStream.range(0, 6).forEach(_ -> large.check());
        assertThat(asked).hasValue(2);
        assertThat(probed).hasValue(0);

        leased = false;
        large.check();
        assertThat(probed).hasValue(64);
        assertThat(unreachable).containsExactly(SECOND);
        large.check();
        large.check();
        assertThat(probed).hasValue(150);
        assertThat(unreachable).containsExactlyInAnyOrder(SECOND, machine(150));

        poweredOff.clear();
        large.check();
        assertThat(unreachable).containsExactly(machine(150));
    }

    @Test
    void theReturnOfTheControlPlaneBringsNoMachineBack() {
        leased = false;
        check();
        leased = true;
        poweredOff.add(THIRD);
        assertThat(check()).containsExactly(SECOND);

        reachability.use(List.of(THIRD));
        assertThat(check()).isEmpty();
    }

    @Test
    void aMachineThatHasBootedIsAvoidedUntilAPodAcceptsOrTheControlPlaneHasSettled() throws IOException {
        InMemoryCluster cluster = new InMemoryCluster(new ManualClock());
        Reachability probing = new Reachability(
                () -> leased, () -> head, machine -> !poweredOff.contains(machine), new EndpointProbe(cluster));
        probing.follow(getClass(), machines -> unreachable = machines);
        probing.use(List.of(SECOND, THIRD));
        // A socket that is bound keeps its port, and refuses connections.
        try (Socket gone = new Socket(Proxy.NO_PROXY);
                ServerSocket running = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            gone.bind(new InetSocketAddress(running.getInetAddress(), 0));
            cluster.put(slice(SECOND, gone.getLocalPort()));
            cluster.put(slice(THIRD, running.getLocalPort()));
            leased = false;
            poweredOff.add(THIRD);
            probing.check();
            assertThat(unreachable).containsExactlyInAnyOrder(SECOND, THIRD);

            poweredOff.clear();
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                probing.check();
                assertThat(unreachable).containsExactly(SECOND);
            });
            leased = true;
            IntStream.range(1, Reachability.SETTLING_CHECKS).forEach(_ -> probing.check());
            assertThat(unreachable).containsExactly(SECOND);
            probing.check();
            assertThat(unreachable).isEmpty();
        }
    }

    private static ObjectNode slice(PeerMachine machine, int port) {
        return (ObjectNode) Json.read("""
                {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "metadata": {"namespace": "n", "name": "%1$s"},
                 "ports": [{"protocol": "TCP", "port": %2$d}], "endpoints": [{"addresses": ["127.0.0.1"], "nodeName": "%1$s"}]}""".formatted(machine.node(), port));
    }
}
