package dev.troupe.service.endpoints;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.InMemoryCluster;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class EndpointsControllerTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final ResourceKey ENDPOINTS = new ResourceKey("endpoints", "shop", "web");

    private final ActorTestKit testKit = ActorTestKit.create();
    private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());

    @AfterEach
    void end() {
        testKit.shutdownTestKit();
    }

    private void create(String object) {
        cluster.put((ObjectNode) Json.read(object));
    }

    private void keep() {
        keep(() -> "");
    }

    private void keep(@Nullable Supplier<String> activeNode) {
        testKit.spawn(EndpointsController.create(
                6443,
                activeNode,
                new Controller.Context(
                        cluster,
                        cluster,
                        (about, path, type, reason, message, component) -> {},
                        InstantSource.system())));
    }

    private List<StoredObject> slices() {
        return cluster.list(FeedFilter.of("endpointslices.discovery.k8s.io")).objects();
    }

    @Test
    void mirroredSlicesGoWithTheirServiceThoughItsEndpointsStay() {
        create("""
                {"apiVersion": "v1", "kind": "Service", "metadata": {"namespace": "shop", "name": "web"},
                 "spec": {"type": "ClusterIP", "ports": [{"port": 80}]}}""");
        create("""
                {"apiVersion": "v1", "kind": "Endpoints", "metadata": {"namespace": "shop", "name": "web"},
                 "subsets": [{"addresses": [{"ip": "192.0.2.1"}], "ports": [{"port": 80, "protocol": "TCP"}]}]}""");
        keep();
        await().atMost(TIMEOUT).until(() -> slices().size() == 1);

        cluster.delete(new ResourceKey("services", "shop", "web"));

        await().atMost(TIMEOUT).until(() -> slices().isEmpty());
        assertThat(cluster.find(ENDPOINTS)).isPresent();
    }

    @Test
    void hintsFollowTheServiceAndTheZoneOfTheNode() {
        create("{\"apiVersion\": \"v1\", \"kind\": \"Node\", \"metadata\": {\"name\": \"one\"}}");
        create("""
                {"apiVersion": "v1", "kind": "Service", "metadata": {"namespace": "shop", "name": "web"},
                 "spec": {"selector": {"a": "b"}, "trafficDistribution": "PreferSameNode", "ports": [{"port": 80}]}}""");
        create("""
                {"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": "shop", "name": "p", "labels": {"a": "b"}},
                 "spec": {"nodeName": "one"},
                 "status": {"podIP": "10.17.1.2", "conditions": [{"type": "Ready", "status": "True"}]}}""");
        keep();
        awaitHints("{\"forNodes\":[{\"name\":\"one\"}]}");

        cluster.edit(
                ResourceKey.clusterScoped("nodes", "one"),
                node -> node.withObject("/metadata/labels").put("topology.kubernetes.io/zone", "east"));
        awaitHints("{\"forZones\":[{\"name\":\"east\"}],\"forNodes\":[{\"name\":\"one\"}]}");

        cluster.edit(
                new ResourceKey("services", "shop", "web"),
                service -> service.withObject("/spec").remove("trafficDistribution"));
        awaitHints("");
        assertThat(slices().getFirst().tree().at("/endpoints/0/zone").asText()).isEqualTo("east");
    }

    @Test
    void endpointsFollowTheLabelsOfPodsAndTheSelector() {
        create("""
                {"apiVersion": "v1", "kind": "Service", "metadata": {"namespace": "shop", "name": "web"},
                 "spec": {"selector": {"app": "web", "track": "a"}, "ports": [{"port": 80, "targetPort": 80}]}}""");
        String pod = """
                {"apiVersion": "v1", "kind": "Pod", "spec": {"nodeName": "one"}, "status": {"podIP": "%s"},
                 "metadata": {"namespace": "%s", "name": "%s", "labels": {"app": "web", "track": "%s"}}}""";
        create(pod.formatted("10.17.1.1", "shop", "first", "a"));
        create(pod.formatted("10.17.1.2", "shop", "second", "b"));
        create(pod.formatted("10.17.1.3", "other", "third", "a"));
        keep();
        awaitAddresses("10.17.1.1");

        cluster.edit(
                new ResourceKey("services", "shop", "web"),
                service -> service.withObject("/spec/selector").put("track", "b"));
        awaitAddresses("10.17.1.2");

        cluster.edit(
                new ResourceKey("pods", "shop", "first"),
                first -> first.withObject("/metadata/labels").put("track", "b"));
        awaitAddresses("10.17.1.1", "10.17.1.2");

        cluster.edit(
                new ResourceKey("pods", "shop", "second"),
                second -> second.withObject("/metadata/labels").remove("app"));
        awaitAddresses("10.17.1.1");

        cluster.remove(slices().getFirst().key());
        awaitAddresses("10.17.1.1");

        cluster.remove(new ResourceKey("pods", "shop", "first"));
        awaitAddresses();
    }

    @Test
    void aPodWithALoopbackAddressIsLeftOut() {
        create("""
                {"apiVersion": "v1", "kind": "Service", "metadata": {"namespace": "shop", "name": "web"},
                 "spec": {"selector": {"app": "web"}, "ports": [{"port": 80, "targetPort": 80}]}}""");
        String pod = """
                {"apiVersion": "v1", "kind": "Pod", "spec": {"nodeName": "one"}, "status": {"podIP": "%s"},
                 "metadata": {"namespace": "shop", "name": "%s", "labels": {"app": "web"}}}""";
        create(pod.formatted("10.17.1.1", "ordinary"));
        create(pod.formatted("127.0.0.2", "on-the-host-network"));
        keep();

        awaitAddresses("10.17.1.1");
    }

    private void awaitAddresses(String... addresses) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(slices())
                        .singleElement()
                        .satisfies(slice -> assertThat(slice.view().findValues("addresses"))
                                .map(list -> list.path(0).asText())
                                .containsExactly(addresses)));
    }

    private void awaitHints(String hints) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(slices())
                        .map(slice -> slice.tree().at("/endpoints/0/hints").toString())
                        .containsExactly(hints));
    }

    @Test
    void aControlNodeThatShutsDownServesTheApiUntilAnotherIsReady() {
        String node = """
                {"apiVersion": "v1", "kind": "Node",
                 "metadata": {"name": "%s", "labels": {"node-role.kubernetes.io/control-plane": ""}},
                 "status": {"addresses": [{"type": "InternalIP", "address": "%s"}],
                            "conditions": [{"type": "Ready", "status": "%s", "message": "%s"}]}}""";
        create("""
                {"apiVersion": "v1", "kind": "Service", "metadata": {"namespace": "default", "name": "kubernetes"},
                 "spec": {"type": "ClusterIP", "ports": [{"name": "https", "port": 443, "protocol": "TCP"}]}}""");
        create(node.formatted("one", "192.0.2.1", "False", "node is shutting down"));
        keep();
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(apiAddresses()).containsExactly("192.0.2.1"));

        create(node.formatted("two", "192.0.2.2", "True", ""));

        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(apiAddresses()).containsExactly("192.0.2.2"));
        assertThat(slices()).map(slice -> slice.key().name()).containsExactly("kubernetes");
        assertThat(slices().getFirst().view().at("/ports/0/port").asInt()).isEqualTo(6443);
    }

    @Test
    void theEndpointsOfTheApiOmitALoopbackAddress() {
        create("""
                {"apiVersion": "v1", "kind": "Service", "metadata": {"namespace": "default", "name": "kubernetes"},
                 "spec": {"type": "ClusterIP", "ports": [{"name": "https", "port": 443, "protocol": "TCP"}]}}""");
        create("""
                {"apiVersion": "v1", "kind": "Node",
                 "metadata": {"name": "one", "labels": {"node-role.kubernetes.io/control-plane": ""}},
                 "status": {"addresses": [{"type": "InternalIP", "address": "127.0.0.1"},
                                          {"type": "InternalIP", "address": "192.0.2.1"}],
                            "conditions": [{"type": "Ready", "status": "True"}]}}""");
        keep();

        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(apiAddresses()).containsExactly("192.0.2.1"));
    }

    @Test
    void theSliceOfTheApiNamesTheActiveNodeAndListsAll() {
        createApi();
        AtomicReference<String> active = new AtomicReference<>("two");
        keep(active::get);
        awaitActiveNode("two");
        assertThat(slices().getFirst().view().findValues("ready"))
                .map(JsonNode::asBoolean)
                .containsExactly(true, true);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(apiAddresses()).containsExactly("192.0.2.1", "192.0.2.2"));

        active.set("");

        awaitActiveNode("");
    }

    @Test
    void aCopyOfTheClusterKeepsTheActiveNode() {
        createApi();
        create("""
                {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "addressType": "IPv4", "endpoints": [],
                 "metadata": {"namespace": "default", "name": "kubernetes", "annotations": {"troupe.dev/active-node": "two"}}}""");

        keep(null);

        await().atMost(TIMEOUT)
                .until(() -> slices().getFirst().view().path("endpoints").size() == 2);
        awaitActiveNode("two");
    }

    /** Creates its Service and two control nodes. */
    private void createApi() {
        create("""
                {"apiVersion": "v1", "kind": "Service", "metadata": {"namespace": "default", "name": "kubernetes"},
                 "spec": {"type": "ClusterIP", "ports": [{"name": "https", "port": 443, "protocol": "TCP"}]}}""");
        String node = """
                {"apiVersion": "v1", "kind": "Node",
                 "metadata": {"name": "%s", "labels": {"node-role.kubernetes.io/control-plane": ""}},
                 "status": {"addresses": [{"type": "InternalIP", "address": "%s"}],
                            "conditions": [{"type": "Ready", "status": "True"}]}}""";
        create(node.formatted("one", "192.0.2.1"));
        create(node.formatted("two", "192.0.2.2"));
    }

    private void awaitActiveNode(String name) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(slices())
                        .map(slice -> ObjectMetaView.of(slice.view()).annotation("troupe.dev/active-node"))
                        .containsExactly(name));
    }

    private List<String> apiAddresses() {
        return cluster.find(new ResourceKey("endpoints", "default", "kubernetes"))
                .map(endpoints -> endpoints.tree().findValuesAsText("ip"))
                .orElse(List.of());
    }

    @Test
    void slicesThatAreNoServicesDisturbNothing() {
        create("""
                {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "addressType": "IPv4",
                 "metadata": {"namespace": "shop", "name": "stray"}, "endpoints": []}""");
        keep();
        create("""
                {"apiVersion": "v1", "kind": "Service", "metadata": {"namespace": "shop", "name": "web"},
                 "spec": {"type": "ClusterIP", "selector": {"app": "web"}, "ports": [{"port": 80}]}}""");

        await().atMost(TIMEOUT).until(() -> cluster.find(ENDPOINTS).isPresent());
    }
}
