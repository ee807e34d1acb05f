package dev.troupe.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.service.adapter.ServiceHealthServer;
import dev.troupe.service.adapter.TakenPorts;
import dev.troupe.service.dns.ClusterDns;
import dev.troupe.service.plan.MasqueradeConfig;
import dev.troupe.service.plan.PeerMachine;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.RecordedEvents;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ServiceProxyTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
    private final List<String> scripts = new CopyOnWriteArrayList<>();
    private final ServiceHealthServer health = new ServiceHealthServer("127.0.0.1", new TakenPorts());
    private final RecordedEvents events = new RecordedEvents();
    private final AtomicInteger failures = new AtomicInteger();
    private final Set<String> poweredOff = ConcurrentHashMap.newKeySet();
    private final Reachability reachability =
            new Reachability(() -> false, cluster::catchUp, machine -> !poweredOff.contains(machine.node()));
    private final NodePacketRules packets = new NodePacketRules();
    private volatile boolean fails;
    private ActorSystem<ServiceProxy.Command> proxy;

    @BeforeEach
    void begin() {
        packets.add(new NftablesProxier(
                new MasqueradeConfig(IpNetwork.parse("10.244.1.0/24"), List.of()), scripts::add, flow -> {}, () -> {}));
        proxy = ActorSystem.create(
                ServiceProxy.create(new ServiceProxy.Parts(
                        "here",
                        packets,
                        new ClusterDns("cluster.local"),
                        health,
                        new EndpointDrainTracker(),
                        new Omissions("here", cluster, events),
                        reachability,
                        cluster,
                        this::execute)),
                "proxy");
    }

    private void execute(Runnable work) {
        if (fails) {
            failures.incrementAndGet();
            throw new RejectedExecutionException("the test has it so");
        }
        ForkJoinPool.commonPool().execute(work);
    }

    @AfterEach
    void end() {
        proxy.terminate();
        health.close();
    }

    /** Creates one with a backend. */
    private void create(String name, String spec) {
        cluster.create((ObjectNode) Json.read("""
            {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice",
             "metadata": {"namespace": "default", "name": "%1$s", "labels": {"kubernetes.io/service-name": "%1$s"}},
             "addressType": "IPv4", "ports": [{"port": 80, "protocol": "TCP"}],
             "endpoints": [{"addresses": ["10.244.2.7"]}]}
            """.formatted(name)));
        cluster.create((ObjectNode) Json.read("""
            {"apiVersion": "v1", "kind": "Service", "metadata": {"namespace": "default", "name": "%s"},
             "spec": %s}
            """.formatted(name, spec)));
    }

    private static ResourceKey key(String name) {
        return new ResourceKey("services", "default", name);
    }

    private boolean applied(String text) {
        return scripts.stream().anyMatch(script -> script.contains(text));
    }

    @Test
    void aLocalServiceFollowsTheAddressesOfOtherNodes() {
        create("web", """
            {"type": "NodePort", "externalTrafficPolicy": "Local", "clusterIP": "10.96.0.7",
             "ports": [{"port": 80, "nodePort": 30080, "protocol": "TCP"}]}""");
        cluster.edit(
                new ResourceKey(Resources.ENDPOINT_SLICES, "default", "web"),
                tree -> ((ObjectNode) tree.at("/endpoints/0")).put("nodeName", "other"));
        await().atMost(TIMEOUT).until(() -> applied("10.96.0.7"));
        reachability.use(
                List.of(new PeerMachine("other", IpAddress.parse("192.0.2.2"), IpAddress.parse("10.244.2.0"))));
        await().atMost(TIMEOUT).until(() -> applied("192.0.2.2 . 30080"));
    }

    @Test
    void whatWasDeletedWhileItDidNotRunIsTakenAway() {
        create("gone", "{\"clusterIP\": \"10.96.0.7\", \"ports\": [{\"port\": 80, \"protocol\": \"TCP\"}]}");
        await().atMost(TIMEOUT).until(() -> applied("10.96.0.7"));
        fails = true;
        create("other", "{\"clusterIP\": \"10.96.0.8\", \"ports\": [{\"port\": 80, \"protocol\": \"TCP\"}]}");
        await().atMost(TIMEOUT).until(() -> failures.get() > 0);
        cluster.remove(key("gone"));
        fails = false;
        await().atMost(TIMEOUT).until(() -> applied("10.96.0.8"));
        assertThat(scripts.stream().filter(script -> script.contains("delete element") && script.contains("10.96.0.7")))
                .hasSize(1);
    }

    @Test
    void aNodeThatGetsAZoneKeepsToTheEndpointsForIt() {
        create("web", "{\"clusterIP\": \"10.96.0.7\", \"ports\": [{\"port\": 80, \"protocol\": \"TCP\"}]}");
        cluster.edit(
                new ResourceKey(Resources.ENDPOINT_SLICES, "default", "web"),
                slice -> slice.set("endpoints", Json.read("""
            [{"addresses": ["10.244.2.7"], "hints": {"forZones": [{"name": "east"}]}},
             {"addresses": ["10.244.3.7"], "hints": {"forZones": [{"name": "west"}]}}]""")));
        await().atMost(TIMEOUT).until(() -> applied("10.244.3.7"));

        cluster.create((ObjectNode) Json.read("""
            {"apiVersion": "v1", "kind": "Node",
             "metadata": {"name": "here", "labels": {"topology.kubernetes.io/zone": "east"}}}"""));

        await().atMost(TIMEOUT)
                .until(() -> applied("delete element ip troupe service_backends_tcp { 10.96.0.7 . 80 . 1 }"));
    }

    @Test
    void endpointsOnAnUnreachableMachineLeaveAndReturn() {
        create("web", "{\"clusterIP\": \"10.96.0.7\", \"ports\": [{\"port\": 80, \"protocol\": \"TCP\"}]}");
        cluster.edit(
                new ResourceKey(Resources.ENDPOINT_SLICES, "default", "web"),
                slice -> slice.withArray("endpoints")
                        .add(Json.read("{\"addresses\": [\"10.244.3.7\"], \"nodeName\": \"far\"}")));
        await().atMost(TIMEOUT).until(() -> applied("10.244.3.7"));
        reachability.use(List.of(new PeerMachine("far", IpAddress.parse("192.0.2.3"), IpAddress.parse("10.244.3.0"))));

        poweredOff.add("far");
        reachability.check();
        await().atMost(TIMEOUT)
                .until(() -> scripts.getLast()
                        .contains("delete element ip troupe service_backends_tcp { 10.96.0.7 . 80 . 1 }"));

        poweredOff.clear();
        reachability.check();
        await().atMost(TIMEOUT).until(() -> scripts.getLast().contains("10.96.0.7 . 80 . 1 : 10.244.3.7"));
    }

    /** An earlier release may have stored such an object. */
    @Test
    void aServiceThatNoRuleCanExpressIsLeftOutAlone() {
        cluster.create(
                (ObjectNode) Json.read("{\"apiVersion\":\"v1\",\"kind\":\"Node\",\"metadata\":{\"name\":\"here\"}}"));
        create(
                "address",
                "{\"clusterIP\": \"10.96.0.5 }\\nflush ruleset\", \"ports\": [{\"port\": 80, \"protocol\": \"TCP\"}]}");
        create(
                "protocol",
                "{\"clusterIP\": \"10.96.0.6\", \"ports\": [{\"port\": 80, \"protocol\": \"TCP . 1 : drop\"}]}");
        create("port", "{\"clusterIP\": \"10.96.0.7\", \"ports\": [{\"port\": 80000, \"protocol\": \"TCP\"}]}");
        create("source", """
            {"type": "LoadBalancer", "clusterIP": "10.96.0.8", "loadBalancerSourceRanges": ["0.0.0.0/0 accept"],
             "ports": [{"port": 80, "protocol": "TCP"}]}
            """);
        create("sound", "{\"clusterIP\": \"10.96.0.9\", \"ports\": [{\"port\": 80, \"protocol\": \"TCP\"}]}");
        await().atMost(TIMEOUT).until(() -> applied("10.96.0.9"));
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(events.messages("LeftOutOfRules"))
                        .hasSize(4)
                        .anyMatch(message -> message.startsWith("Service default/source is not balanced: not a net")));
        assertThat(scripts)
                .noneMatch(script -> script.contains("flush ruleset")
                        || script.contains("accept ")
                        || script.contains("10.96.0.6")
                        || script.contains("10.96.0.7")
                        || script.contains("10.96.0.8"));
    }

    @Test
    void whatAnotherProxyIsToBalanceIsLeftAlone() {
        create("theirs", "{\"clusterIP\": \"10.96.0.7\", \"ports\": [{\"port\": 80, \"protocol\": \"TCP\"}]}");
        await().atMost(TIMEOUT).until(() -> applied("10.96.0.7"));

        cluster.edit(
                key("theirs"),
                service -> Json.child(Json.child(service, "metadata"), "labels")
                        .put("service.kubernetes.io/service-proxy-name", "other"));

        await().atMost(TIMEOUT)
                .until(() -> scripts.stream()
                        .anyMatch(script -> script.contains("delete element") && script.contains("10.96.0.7")));
    }

    @Test
    void aHealthPortThatSomebodyHasIsTriedAgain() throws IOException {
        int port;
        try (ServerSocket somebody = new ServerSocket(0)) {
            port = somebody.getLocalPort();
            create("web", """
                {"type": "LoadBalancer", "clusterIP": "10.96.0.7", "externalTrafficPolicy": "Local",
                 "healthCheckNodePort": %d, "ports": [{"port": 80, "protocol": "TCP"}]}
                """.formatted(port));
            await().atMost(TIMEOUT).until(() -> applied("10.96.0.7"));
        }
        await().atMost(TIMEOUT).ignoreExceptions().until(() -> answer(port) == HttpURLConnection.HTTP_UNAVAILABLE);
    }

    private static int answer(int port) throws IOException {
        URI uri = URI.create("http://" + InetAddress.getLoopbackAddress().getHostAddress() + ":" + port + "/");
        return ((HttpURLConnection) uri.toURL().openConnection()).getResponseCode();
    }
}
