package dev.troupe.apiserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.node.OtherNode;
import dev.troupe.protocol.metrics.ContainerUsage;
import dev.troupe.protocol.metrics.NodeUsage;
import dev.troupe.protocol.metrics.PodMetrics;
import dev.troupe.protocol.metrics.ResourceUsage;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.Builders;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The usage of nodes and pods, here and on another node. */
final class MetricsTest {
    private static final String API = "/apis/metrics.k8s.io/v1beta1";
    private static final Instant AT = Instant.parse("2026-01-01T00:00:10Z");
    private static final ResourceUsage USAGE =
            new ResourceUsage(AT, Duration.ofMillis(10_002), 5_000_000_000L, 250_000_000, 5 << 20);

    private ServerFixture server;
    private OtherNode there;

    @BeforeEach
    void start() throws Exception {
        server = new ServerFixture();
        there = OtherNode.of(server);
        server.cluster.create(Builders.node(ServerFixture.NODE).label("zone", "a"));
        StoredObject near = server.cluster.create(
                Builders.pod("default", "near").label("app", "web").onNode(ServerFixture.NODE));
        server.nodes.usage = usage(ServerFixture.NODE, near);
        there.pods.usage = usage(OtherNode.NAME, server.cluster.existing(OtherNode.POD));
    }

    @AfterEach
    void stop() {
        server.close();
        there.close();
    }

    private static NodeUsage usage(String node, StoredObject pod) {
        return new NodeUsage(
                node,
                USAGE,
                List.of(new PodMetrics(
                        pod.key(),
                        pod.header().uid(),
                        List.of(new ContainerUsage("main", AT, USAGE), new ContainerUsage("log", AT, USAGE)))));
    }

    private JsonNode get(String path) throws Exception {
        return Json.read(server.get(path).body());
    }

    private List<String> names(String path) throws Exception {
        return get(path).path("items").findValues("metadata").stream()
                .map(metadata -> Json.text(metadata, "name"))
                .toList();
    }

    /** An answer leaves out a node whose first connection takes seconds. */
    private void awaitTheOtherNode() {
        await().until(() -> names(API + "/nodes").contains("there"));
    }

    @Test
    void listsNodesAndPodsFromEverywhere() throws Exception {
        awaitTheOtherNode();
        assertThat(names(API + "/nodes")).containsExactly("here", "there");
        assertThat(names(API + "/pods")).containsExactly("far", "near");
        assertThat(names(API + "/namespaces/default/pods?labelSelector=app=web"))
                .containsExactly("near");
        assertThat(names(API + "/namespaces/other/pods")).isEmpty();
        assertThat(names(API + "/nodes?labelSelector=zone")).containsExactly("here");
        assertThat(get(API + "/nodes").path("kind").asText()).isEqualTo("NodeMetricsList");
    }

    @Test
    void servesTwoVersionsAndPrefersTheStableOne() throws Exception {
        JsonNode group = get("/apis/metrics.k8s.io");
        assertThat(group.path("versions").findValuesAsText("version")).containsExactly("v1", "v1beta1");
        assertThat(group.at("/preferredVersion/version").asText()).isEqualTo("v1");
        for (String version : List.of("metrics.k8s.io/v1", "metrics.k8s.io/v1beta1")) {
            assertThat(Json.text(get("/apis/" + version + "/pods"), "apiVersion"))
                    .isEqualTo(version);
            assertThat(Json.text(get("/apis/" + version + "/nodes/here"), "apiVersion"))
                    .isEqualTo(version);
        }
        assertThat(new Kubectl(server.kubeconfig()).run("top", "pod", "near").output())
                .containsPattern("near +500m +10Mi");
    }

    @Test
    void registersBothVersions() {
        server.followApiServices();
        await().until(() -> isRegistered("v1beta1.metrics.k8s.io") && isRegistered("v1.metrics.k8s.io"));
    }

    private boolean isRegistered(String name) {
        return server.cluster
                .find(ResourceKey.clusterScoped(Resources.API_SERVICES, name))
                .isPresent();
    }

    @Test
    void showsOneObjectAsMetricsServerDoes() throws Exception {
        awaitTheOtherNode();
        JsonNode pod = get(API + "/namespaces/default/pods/far");
        assertThat(pod.path("kind").asText()).isEqualTo("PodMetrics");
        assertThat(pod.path("timestamp").asText()).isEqualTo(AT.toString());
        assertThat(pod.path("window").asText()).isEqualTo("10.002s");
        assertThat(pod.at("/containers/0"))
                .isEqualTo(Json.read("{\"name\":\"main\",\"usage\":{\"cpu\":\"250m\",\"memory\":\"5Mi\"}}"));
        assertThat(get(API + "/nodes/there").at("/usage/cpu").asText()).isEqualTo("250m");
    }

    @Test
    void saysWhatIsUnknown() throws Exception {
        server.cluster.create(Builders.pod("default", "new").onNode(OtherNode.NAME));
        assertThat(get(API + "/namespaces/default/pods/new").path("message").asText())
                .isEqualTo("podmetrics.metrics.k8s.io \"default/new\" not found");
        assertThat(get(API + "/namespaces/default/pods/gone").path("message").asText())
                .isEqualTo("pods \"gone\" not found");
        server.nodes.usage = null;
        assertThat(get(API + "/nodes/here").path("message").asText())
                .isEqualTo("nodemetrics.metrics.k8s.io \"here\" not found");
        assertThat(server.send(server.request(API + "/nodes/here").DELETE()).statusCode())
                .isEqualTo(405);
    }

    /** A node that is gone costs a moment, not the answer of the others. */
    @Test
    void oneSilentNodeHidesNoOther() throws Exception {
        there.close();
        assertThat(names(API + "/nodes")).containsExactly("here");
    }

    @Test
    void nodesAnswerAsKubelets() throws Exception {
        HttpClient client = server.client(server.pki.admin());
        JsonNode summary = Json.read(
                client.send(HttpRequest.newBuilder(there.uri("/stats/summary")).build(), BodyHandlers.ofString())
                        .body());
        assertThat(summary.at("/node/nodeName").asText()).isEqualTo("there");
        assertThat(summary.at("/pods/0/podRef/name").asText()).isEqualTo("far");
        assertThat(summary.at("/pods/0/cpu/usageNanoCores").asLong()).isEqualTo(500_000_000);
        String text = server.get("/api/v1/nodes/there/proxy/metrics/resource").body();
        assertThat(text.lines())
                .contains(
                        "# TYPE node_cpu_usage_seconds_total counter",
                        "node_cpu_usage_seconds_total 5 " + AT.toEpochMilli(),
                        "container_memory_working_set_bytes{container=\"log\",namespace=\"default\",pod=\"far\"} 5242880 "
                                + AT.toEpochMilli(),
                        "pod_cpu_usage_seconds_total{namespace=\"default\",pod=\"far\"} 10 " + AT.toEpochMilli());
    }

    /** On a control node, the agent and the API server share a process but not their metrics. */
    @Test
    void nodesShowTheMetricsOfTheirAgents() throws Exception {
        assertThat(server.get("/api/v1/nodes/there/proxy/metrics").body())
                .contains("process_cpu_seconds_total")
                .doesNotContain("apiserver_");
        assertThat(server.get("/api/v1/nodes/there/proxy/metrics/cadvisor").statusCode())
                .isEqualTo(200);
    }

    /** As the published manifest of metrics-server does before its image is there. */
    @Test
    void anAddOnThatDoesNotRunHidesNoMetrics() throws Exception {
        ObjectNode apiService =
                Json.object().put("apiVersion", "apiregistration.k8s.io/v1").put("kind", "APIService");
        apiService.putObject("metadata").put("name", "v1beta1.metrics.k8s.io");
        apiService
                .putObject("spec")
                .put("group", "metrics.k8s.io")
                .put("version", "v1beta1")
                .put("insecureSkipTLSVerify", true)
                .put("groupPriorityMinimum", 100)
                .put("versionPriority", 100)
                .putObject("service")
                .put("namespace", "kube-system")
                .put("name", "metrics-server")
                .put("port", 443);
        StoredObject created = server.cluster.create(apiService);
        server.followApiServices();
        await().untilAsserted(() -> assertThat(Json.text(
                        Conditions.find(server.cluster.existing(created.key()).tree(), "Available"), "reason"))
                .isEqualTo("ServiceNotFound"));
        assertThat(server.get("/metrics").body())
                .contains("aggregator_unavailable_apiservice{name=\"v1beta1.metrics.k8s.io\"} 1.0")
                .contains("apiservice_total{name=\"v1beta1.metrics.k8s.io\",reason=\"ServiceNotFound\"} ");
        assertThat(server.get("/api/v1/nodes/there/proxy/metrics").body()).doesNotContain("aggregator_");
        assertThat(names(API + "/pods")).contains("near");
        assertThat(get(API).path("resources").findValuesAsText("name")).containsExactlyInAnyOrder("nodes", "pods");
    }
}
