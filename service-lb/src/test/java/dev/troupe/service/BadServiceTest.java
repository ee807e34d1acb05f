package dev.troupe.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.service.adapter.ServiceHealthServer;
import dev.troupe.service.adapter.TakenPorts;
import dev.troupe.service.plan.MasqueradeConfig;
import dev.troupe.service.port.ServiceListener;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.RecordedEvents;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A Service whose rules fail keeps its former ones, and the other Services get theirs. */
class BadServiceTest {
    private static final String REJECTED_ADDRESS = "10.245.6.66";

    private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
    private final RejectingFilter filter = new RejectingFilter(REJECTED_ADDRESS);
    private final ServiceHealthServer health = new ServiceHealthServer("127.0.0.1", new TakenPorts());
    private final RecordedEvents events = new RecordedEvents();
    private final ActorSystem<ServiceProxy.Command> proxy = start();

    private ActorSystem<ServiceProxy.Command> start() {
        cluster.put(Builders.node("here").label("node-role.kubernetes.io/control-plane", ""));
        NodePacketRules packets = new NodePacketRules();
        packets.add(new NftablesProxier(
                new MasqueradeConfig(IpNetwork.parse("10.244.1.0/24"), List.of()), filter, flow -> {}, () -> {}));
        Reachability reachability = new Reachability(() -> false, cluster::catchUp, _ -> true);
        ServiceListener dns = new ServiceListener() {
            @Override
            public void update(String name, @Nullable JsonNode service, Collection<? extends JsonNode> slices) {
                if (name.equals("default/deep")) {
                    throw new StackOverflowError();
                }
            }
        };
        return ActorSystem.create(
                ServiceProxy.create(new ServiceProxy.Parts(
                        "here",
                        packets,
                        dns,
                        health,
                        new EndpointDrainTracker(),
                        new Omissions("here", cluster, events),
                        reachability,
                        new PreferredApi(cluster, reachability, _ -> true),
                        cluster,
                        ForkJoinPool.commonPool())),
                "proxy");
    }

    @AfterEach
    void end() {
        proxy.terminate();
        health.close();
    }

    private void service(String name, String clusterIp, int externalIps) {
        ObjectNode service = (ObjectNode) Json.read("""
            {"apiVersion": "v1", "kind": "Service", "metadata": {"namespace": "default", "name": "%1$s"},
             "spec": {"clusterIP": "%2$s", "clusterIPs": ["%2$s"], "ports": [{"port": 80, "protocol": "TCP"}]}}""".formatted(name, clusterIp));
        addresses("10.100.", externalIps).forEach(Json.child(service, "spec").putArray("externalIPs")::add);
        cluster.put(service);
    }

    private void backends(String name, List<String> addresses) {
        ObjectNode slice = (ObjectNode) Json.read("""
            {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "addressType": "IPv4",
             "metadata": {"namespace": "default", "name": "%1$s", "labels": {"kubernetes.io/service-name": "%1$s"}},
             "ports": [{"port": 80, "protocol": "TCP"}]}""".formatted(name));
        addresses.forEach(address ->
                slice.withArray("endpoints").addObject().putArray("addresses").add(address));
        cluster.put(slice);
    }

    private static List<String> addresses(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> prefix + i / 256 + "." + i % 256)
                .toList();
    }

    private void assertOthersGoOn(String name, String warning) {
        service("good", "10.96.0.9", 0);
        backends("good", List.of("10.245.2.9"));
        await().until(() -> filter.table().contains("10.245.2.9"));
        await().untilAsserted(() -> assertThat(events.all())
                .anyMatch(event ->
                        event.regarding().name().equals(name) && event.message().contains(warning)));
    }

    @Test
    void rulesThatNftRejects() {
        service("bad", "10.96.0.7", 0);
        backends("bad", List.of("10.245.2.7"));
        await().until(() -> filter.table().contains("10.245.2.7"));

        backends("bad", List.of(REJECTED_ADDRESS));
        assertOthersGoOn("bad", "keeps its former rules: Could not process rule");
        assertThat(filter.table()).contains("10.245.2.7").doesNotContain("delete element");

        // Another Service may get the address that this one gives up.
        cluster.edit(
                new ResourceKey("services", "default", "bad"),
                service -> Json.child(service, "spec")
                        .put("clusterIP", "10.96.0.8")
                        .putArray("clusterIPs")
                        .add("10.96.0.8"));
        await().until(() -> !filter.table().contains("10.96.0.7"));

        backends("bad", List.of("10.245.2.8"));
        await().until(() -> filter.table().contains("10.245.2.8"));
    }

    @Test
    void aProductOfAddressesAndBackends() {
        service("bad", "10.96.0.7", 600);
        backends("bad", addresses("10.244.", 1000));
        assertOthersGoOn("bad", "expands to more than");
    }

    @Test
    void aFailureOfDnsCostsNoRules() {
        service("deep", "10.96.0.7", 0);
        backends("deep", List.of("10.245.2.7"));
        assertOthersGoOn("deep", "nested too deeply");
        assertThat(filter.table()).contains("10.245.2.7");
    }
}
