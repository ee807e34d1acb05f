package dev.troupe.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.Json;
import dev.troupe.protocol.network.PeerMachine;
import dev.troupe.service.adapter.ServiceHealthServer;
import dev.troupe.service.adapter.TakenPorts;
import dev.troupe.service.plan.MasqueradeConfig;
import dev.troupe.service.port.ServiceListener;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.RecordedEvents;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PreferredApiTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
    private final List<String> scripts = new CopyOnWriteArrayList<>();
    private final List<InetSocketAddress> probes = new CopyOnWriteArrayList<>();
    private final AtomicInteger writes = new AtomicInteger();
    private final ServiceHealthServer health = new ServiceHealthServer("127.0.0.1", new TakenPorts());
    private final Reachability reachability = new Reachability(() -> true, cluster::catchUp, _ -> true);
    private final PreferredApi preferredApi = new PreferredApi(cluster, reachability, this::apiAccepts);

    /** Writes of rules wait for this stage, and fail with it. */
    private volatile CompletableFuture<Void> kernel = CompletableFuture.completedFuture(null);

    private boolean apiIsOpen = true;
    private ActorSystem<ServiceProxy.Command> proxy;

    @BeforeEach
    void begin() {
        NodePacketRules packets = new NodePacketRules();
        packets.add(new NftablesProxier(
                new MasqueradeConfig(IpNetwork.parse("10.244.1.0/24"), List.of()), this::write, flow -> {}, () -> {}));
        proxy = ActorSystem.create(
                ServiceProxy.create(new ServiceProxy.Parts(
                        "here",
                        packets,
                        new ServiceListener() {},
                        health,
                        new EndpointDrainTracker(),
                        new Omissions("here", cluster, new RecordedEvents()),
                        reachability,
                        preferredApi,
                        cluster,
                        ForkJoinPool.commonPool())),
                "proxy");
    }

    @AfterEach
    void end() {
        kernel.complete(null);
        proxy.terminate();
        health.close();
    }

    private void write(String script) {
        writes.incrementAndGet();
        kernel.join();
        scripts.add(script);
    }

    private boolean apiAccepts(InetSocketAddress server) {
        probes.add(server);
        return apiIsOpen;
    }

    /** Creates the Service of three control nodes: this one, and the first two of some others. */
    private void createApi(int otherNodes) {
        List<PeerMachine> others = new ArrayList<>();
        for (int number = 2; number < 2 + otherNodes; number++) {
            IpAddress address = IpAddress.parse("192.0.2." + number);
            others.add(new PeerMachine("node-" + number, address, address));
        }
        reachability.use(others);
        cluster.create((ObjectNode) Json.read("""
            {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice",
             "metadata": {"namespace": "default", "name": "kubernetes", "labels": {"kubernetes.io/service-name": "kubernetes"}},
             "addressType": "IPv4", "ports": [{"port": 6443, "protocol": "TCP"}],
             "endpoints": [{"addresses": ["192.0.2.1"]}, {"addresses": ["192.0.2.2"]}, {"addresses": ["192.0.2.3"]}]}
            """));
        cluster.put((ObjectNode) Json.read("""
            {"apiVersion": "v1", "kind": "Service", "metadata": {"namespace": "default", "name": "kubernetes"},
             "spec": {"clusterIP": "10.96.0.1", "ports": [{"port": 443, "protocol": "TCP"}]}}
            """));
        awaitApiServers("192.0.2.1", "192.0.2.2", "192.0.2.3");
    }

    private void activate(String node) {
        cluster.edit(
                PreferredApi.SLICE,
                slice -> slice.withObject("/metadata/annotations").put("troupe.dev/active-node", node));
        preferredApi.check();
    }

    /** Waits until the scripts so far have left these backends in the map. */
    private void awaitApiServers(String... addresses) {
        Pattern element = Pattern.compile("10\\.96\\.0\\.1 \\. 443 \\. (\\d+)(?: : (\\S+) \\. 6443)?");
        await().atMost(TIMEOUT).untilAsserted(() -> {
            Map<String, String> backends = new TreeMap<>();
            for (String line : String.join("\n", scripts).lines().toList()) {
                element.matcher(line)
                        .results()
                        .forEach(found -> backends.compute(
                                found.group(1), (_, _) -> line.startsWith("delete") ? null : found.group(2)));
            }
            assertThat(backends.values()).containsExactly(addresses);
        });
    }

    @Test
    void theApiIsReachedAtTheActiveNodeWhileThatAcceptsConnections() {
        createApi(2);

        activate("node-3");
        awaitApiServers("192.0.2.3");
        assertThat(probes).containsExactly(new InetSocketAddress("192.0.2.3", 6443));

        apiIsOpen = false;
        preferredApi.check();
        awaitApiServers("192.0.2.1", "192.0.2.2", "192.0.2.3");

        apiIsOpen = true;
        preferredApi.check();
        awaitApiServers("192.0.2.3");

        activate("");
        awaitApiServers("192.0.2.1", "192.0.2.2", "192.0.2.3");
    }

    @Test
    void anActiveNodeThatLeavesTheSliceGetsNoConnections() {
        createApi(2);
        activate("node-3");
        awaitApiServers("192.0.2.3");

        cluster.edit(PreferredApi.SLICE, slice -> slice.withArray("endpoints").remove(2));

        awaitApiServers("192.0.2.1", "192.0.2.2");
    }

    @Test
    void aNodeThatStopsLeavesRulesForAllApiServers() {
        createApi(2);
        activate("node-2");
        awaitApiServers("192.0.2.2");

        preferredApi.withdraw(TIMEOUT);
        activate("node-3");

        awaitApiServers("192.0.2.1", "192.0.2.2", "192.0.2.3");
    }

    /** Withdraws a preference, and returns when the write of the rules has begun and waits for {@link #kernel}. */
    private CompletableFuture<Void> beginWithdrawal(Duration limit) {
        createApi(2);
        activate("node-2");
        awaitApiServers("192.0.2.2");
        kernel = new CompletableFuture<>();
        int before = writes.get();
        CompletableFuture<Void> withdrawal = preferredApi.withdraw(limit).toCompletableFuture();
        await().atMost(TIMEOUT).until(() -> writes.get() > before);
        return withdrawal;
    }

    @Test
    void aWithdrawalEndsWhenTheRulesAreWritten() {
        CompletableFuture<Void> withdrawal = beginWithdrawal(Duration.ofHours(1));
        CompletableFuture<String> lastScript = withdrawal.thenApply(_ -> scripts.getLast());
        assertThat(withdrawal).isNotDone();

        kernel.complete(null);

        assertThat(lastScript).succeedsWithin(TIMEOUT).asString().contains("192.0.2.1 . 6443", "192.0.2.3 . 6443");
    }

    @Test
    void aWriteThatFailsDoesNotHoldUpAWithdrawal() {
        CompletableFuture<Void> withdrawal = beginWithdrawal(Duration.ofHours(1));

        kernel.completeExceptionally(new IOException("nft has failed"));

        assertThat(withdrawal).succeedsWithin(TIMEOUT);
    }

    @Test
    void aWriteThatHangsHoldsUpAWithdrawalOnlyUntilItsLimit() {
        assertThat(beginWithdrawal(Duration.ofMillis(10))).succeedsWithin(TIMEOUT);
    }

    @Test
    void aNodeDoesNotPreferItsOwnApi() {
        createApi(2);
        activate("node-2");
        awaitApiServers("192.0.2.2");

        activate("here");

        awaitApiServers("192.0.2.1", "192.0.2.2", "192.0.2.3");
    }

    @Test
    void aLargeClusterProbesLessOftenButANewActiveNodeAtOnce() {
        createApi(150);
        activate("node-2");
        preferredApi.check();
        preferredApi.check();
        assertThat(probes).hasSize(1);

        preferredApi.check();
        activate("node-3");

        assertThat(probes).map(InetSocketAddress::getHostString).containsExactly("192.0.2.2", "192.0.2.2", "192.0.2.3");
    }
}
