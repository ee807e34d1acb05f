package dev.troupe.ingresscontrollers.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.network.IngressClasses;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.testkit.ActorTime;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class IngressStatusControllerTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final ResourceKey INGRESS = new ResourceKey("ingresses.networking.k8s.io", "shop", "web");
    private static final ResourceKey FIRST = ResourceKey.clusterScoped("nodes", "first");
    private static final ResourceKey SECOND = ResourceKey.clusterScoped("nodes", "second");
    private static final ResourceKey CLASS = ResourceKey.clusterScoped("ingressclasses.networking.k8s.io", "ours");

    private final ActorTestKit testKit = ActorTestKit.create(ActorTime.config());
    private final ManualClock clock = new ManualClock().driving(ActorTime.of(testKit.system())::advance);
    private final InMemoryCluster cluster = new InMemoryCluster(clock);
    private final List<String> events = new CopyOnWriteArrayList<>();

    private void begin() {
        Controller.Context parts = new Controller.Context(
                cluster,
                cluster,
                (about, path, type, reason, message, component) -> events.add(reason + ": " + message),
                clock);
        testKit.spawn(IngressStatusController.create(parts));
    }

    @AfterEach
    void end() {
        testKit.shutdownTestKit();
    }

    private void createNode(String name, String address) {
        cluster.create((ObjectNode) Json.read("""
                {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "%s"}, "status": {
                  "addresses": [{"type": "Hostname", "address": "%s"}, {"type": "InternalIP", "address": "%s"}],
                  "conditions": [{"type": "Ready", "status": "True"}]}}""".formatted(name, name, address)));
    }

    private void createClass() {
        cluster.create((ObjectNode) Json.read("""
                {"apiVersion": "networking.k8s.io/v1", "kind": "IngressClass", "metadata": {"name": "ours"},
                 "spec": {"controller": "troupe.dev/ingress"}}"""));
    }

    private void createIngress(String className) {
        cluster.create((ObjectNode) Json.read("""
                {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": {"namespace": "shop", "name": "web"},
                 "spec": {"ingressClassName": "%s",
                  "defaultBackend": {"service": {"name": "web", "port": {"number": 80}}}}}""".formatted(className)));
    }

    private void ready(ResourceKey node, String status) {
        cluster.edit(node, tree -> ((ObjectNode) tree.at("/status/conditions/0")).put("status", status));
    }

    private String told() {
        StringBuilder told = new StringBuilder();
        for (JsonNode each : cluster.existing(INGRESS).tree().at("/status/loadBalancer/ingress")) {
            told.append(Json.text(each, "ip")).append(' ');
        }
        return told.toString().strip();
    }

    private void assertTold(String addresses) {
        clock.pass(Duration.ofMinutes(1));
        assertThat(told()).isEqualTo(addresses);
    }

    @Test
    void tellsTheAddressesOfAllNodesThatAreReady() {
        createClass();
        createNode("second", "10.0.0.2");
        createIngress("ours");
        begin();
        assertTold("10.0.0.2");
        createNode("first", "10.0.0.1");
        assertTold("10.0.0.1 10.0.0.2");
        ready(SECOND, "Unknown");
        assertTold("10.0.0.1");
        ready(SECOND, "True");
        assertTold("10.0.0.1 10.0.0.2");
        cluster.remove(FIRST);
        assertTold("10.0.0.2");
        cluster.remove(SECOND);
        assertTold("");
    }

    @Test
    void anExternalAddressHidesTheInternalOneOfItsFamily() {
        createClass();
        createNode("first", "10.0.0.1");
        createNode("second", "10.0.0.2");
        createIngress("ours");
        begin();
        addAddress(FIRST, "InternalIP", "2001:db8::1");
        addAddress(FIRST, "ExternalIP", "203.0.113.7");
        assertTold("10.0.0.2 2001:db8::1 203.0.113.7");
        addAddress(SECOND, "ExternalIP", "203.0.113.7");
        assertTold("2001:db8::1 203.0.113.7");
        ready(FIRST, "False");
        assertTold("203.0.113.7");
    }

    private void addAddress(ResourceKey node, String type, String address) {
        cluster.edit(
                node,
                tree -> tree.withArray("/status/addresses")
                        .addObject()
                        .put("type", type)
                        .put("address", address));
    }

    @Test
    void leavesOtherClassesIngressesToOthers() {
        createNode("first", "10.0.0.1");
        createIngress("ours");
        begin();
        cluster.edit(
                INGRESS,
                ingress -> ((ObjectNode) Json.child(Json.child(ingress, "status"), "loadBalancer"))
                        .putArray("ingress")
                        .addObject()
                        .put("ip", "203.0.113.1"));
        createNode("second", "10.0.0.2");
        assertTold("203.0.113.1");
        createClass();
        assertTold("10.0.0.1 10.0.0.2");
        cluster.remove(CLASS);
        ready(SECOND, "False");
        assertTold("10.0.0.1 10.0.0.2");
    }

    @Test
    void triesAgainWhatCouldNotBeWritten() {
        AtomicInteger refused = new AtomicInteger();
        cluster.refuse(request -> request instanceof WriteRequest.Patch && refused.incrementAndGet() <= 2
                ? ApiException.unavailable("not now", 1)
                : null);
        createClass();
        createNode("first", "10.0.0.1");
        createIngress("ours");
        begin();
        assertTold("10.0.0.1");
        assertThat(refused).hasValueGreaterThan(2);
    }

    @Test
    void writesOnlyWhatIsOtherwise() {
        AtomicInteger written = new AtomicInteger();
        cluster.refuse(request -> {
            if (request instanceof WriteRequest.Patch) {
                written.incrementAndGet();
            }
            return null;
        });
        createClass();
        createNode("first", "10.0.0.1");
        createIngress("ours");
        begin();
        assertTold("10.0.0.1");
        int before = written.get();
        cluster.edit(
                FIRST,
                node -> Json.child(Json.child(node, "metadata"), "labels").put("zone", "a"));
        cluster.edit(
                INGRESS,
                ingress -> Json.child(Json.child(ingress, "metadata"), "labels").put("team", "b"));
        createNode("second", "10.0.0.2");
        assertTold("10.0.0.1 10.0.0.2");
        assertThat(written).hasValue(before + 1);
    }

    @Test
    void reportsEachProblemOnce() {
        createIngress("ours");
        begin();
        await().atMost(TIMEOUT).until(() -> events.size() == 1);
        createClass();
        await().atMost(TIMEOUT).until(() -> events.size() == 2);
        cluster.create((ObjectNode) Json.read("""
                {"apiVersion": "v1", "kind": "Service", "metadata": {"namespace": "shop", "name": "web"},
                 "spec": {"ports": [{"port": 81}]}}"""));
        await().atMost(TIMEOUT).until(() -> events.size() == 3);
        cluster.edit(
                INGRESS, web -> web.withObject("/metadata/annotations").put("haproxy.org/auth-type", "basic-auth"));
        createNode("first", "10.0.0.1");
        assertTold("10.0.0.1");
        assertThat(events)
                .containsExactly(
                        "ClassNotFound: the IngressClass ours does not exist, so Troupe does not serve this Ingress",
                        "BackendNotFound: the Service web does not exist",
                        "BackendNotFound: the Service web has no TCP port 80",
                        "Closed: this Ingress is closed: its paths answer 403, because Troupe does not obey haproxy.org/auth-type");
    }

    private void listen(ResourceKey node, String ports) {
        cluster.edit(node, tree -> tree.withObject("/metadata/annotations").put(IngressClasses.OPEN_PORTS, ports));
    }

    private List<String> endpoints() {
        clock.pass(Duration.ofMinutes(1));
        return cluster.list(IngressService.SLICES).objects().stream()
                .map(StoredObject::view)
                .flatMap(slice -> slice.path("endpoints")
                        .valueStream()
                        .map(endpoint -> "%s %s:%s %s"
                                .formatted(
                                        slice.at("/ports/0/name").asText(),
                                        endpoint.at("/addresses/0").asText(),
                                        slice.at("/ports/0/port"),
                                        endpoint.at("/conditions/ready"))))
                .sorted()
                .toList();
    }

    @Test
    void theServiceLeadsToTheOpenPorts() {
        createClass();
        createNode("first", "10.0.0.1");
        createNode("second", "10.0.0.2");
        listen(FIRST, "http=80,https=443");
        begin();
        assertThat(endpoints()).containsExactly("http 10.0.0.1:80 true", "https 10.0.0.1:443 true");
        listen(SECOND, "http=8080,https=99999,ssh=22,=");
        listen(FIRST, "http=80");
        ready(FIRST, "Unknown");
        assertThat(endpoints()).containsExactly("http 10.0.0.1:80 false", "http 10.0.0.2:8080 true");
        cluster.edit(
                IngressService.KEY, tree -> tree.withObject("/spec/selector").put("app", "other"));
        assertThat(endpoints()).isEmpty();
    }

    @Test
    void tellsTheAddressOfTheServiceOnceItHasOne() {
        createClass();
        createNode("first", "10.0.0.1");
        createIngress("ours");
        begin();
        assertTold("10.0.0.1");
        cluster.edit(IngressService.KEY, tree -> tree.withObject("/spec").put("type", "LoadBalancer"));
        assertTold("10.0.0.1");
        assertThat(cluster.existing(IngressService.KEY)
                        .view()
                        .at("/spec/externalTrafficPolicy")
                        .asText())
                .isEqualTo("Local");
        cluster.edit(
                IngressService.KEY, tree -> tree.withArray("/spec/externalIPs").add("10.0.0.90"));
        assertTold("10.0.0.90");
        cluster.edit(
                IngressService.KEY,
                tree -> tree.withArray("/status/loadBalancer/ingress")
                        .addObject()
                        .put("ip", "10.0.0.91"));
        assertTold("10.0.0.91");
        cluster.remove(IngressService.KEY);
        assertTold("10.0.0.1");
        assertThat(cluster.find(IngressService.KEY)).isPresent();
    }
}
