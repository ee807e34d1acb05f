package dev.troupe.apiserver;

import static dev.troupe.apiserver.StandInAdapter.answering;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.sun.net.httpserver.HttpHandler;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.authentication.Tokens;
import dev.troupe.customresource.CustomDefinition;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.PodBuilder;
import dev.troupe.testkit.RecordedEvents;
import dev.troupe.workload.autoscaling.AutoscalerController;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Autoscalers of custom resources, which read their metrics through the aggregator from an adapter. */
final class AdapterAutoscalingTest {
    private static final String CUSTOM = "custom.metrics.k8s.io";
    private static final String EXTERNAL = "external.metrics.k8s.io";
    private static final String POOLS = """
            metadata: {name: pools.example.com}
            spec:
              group: example.com
              scope: Namespaced
              names: {plural: pools, singular: pool, kind: Pool, listKind: PoolList}
              versions:
              - name: v1
                served: true
                storage: true
                schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
                subresources:
                  scale: {specReplicasPath: .spec.size, statusReplicasPath: .status.size, labelSelectorPath: .status.pods}
            status: {acceptedNames: {plural: pools, singular: pool, kind: Pool, listKind: PoolList}}
            """;

    private final InstantSource clock = InstantSource.system();
    private final Kinds kinds = Kinds.ofCluster();
    private final InMemoryCluster cluster = new InMemoryCluster(clock, kinds);
    private final RecordedEvents events = new RecordedEvents();
    private final ActorTestKit actors = ActorTestKit.create();
    private ServerFixture server;
    private StandInAdapter adapter;

    @BeforeEach
    void start() throws Exception {
        kinds.setCustom(List.of(CustomDefinition.of(yaml(POOLS), 1)));
        server = new ServerFixture(clock, settings -> settings, kinds, Tokens.of(Map.of()), cluster);
        adapter = new StandInAdapter(cluster);
        actors.spawn(server.server.apiServiceChecks());
    }

    @AfterEach
    void stop() {
        actors.shutdownTestKit();
        server.close();
        adapter.close();
    }

    private static ObjectNode yaml(String text) {
        try {
            return (ObjectNode) Json.read(Json.write(new YAMLMapper().readTree(text)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void register(String group, String version) {
        ResourceKey key = adapter.register(group, version, "adapter");
        await().until(() -> Conditions.isTrue(cluster.existing(key).tree(), "Available"));
    }

    private void autoscale(String name, String metric) {
        autoscale(name, metric, "{size: 2}", "app=" + name);
    }

    /** A pool with two pods, and an autoscaler that would scale it down without delay. */
    private void autoscale(String name, String metric, String spec, String selector) {
        ObjectNode pool = yaml("""
                {apiVersion: example.com/v1, kind: Pool, metadata: {namespace: default, name: %s},
                 spec: %s, status: {size: 2, pods: "%s"}}""".formatted(name, spec, selector));
        cluster.write(new WriteRequest.Create(pool(name), pool, WriteOptions.internal("test", clock.instant())))
                .toCompletableFuture()
                .join();
        for (int i = 0; i < 2; i++) {
            ResourceKey pod = cluster.create(
                            Builders.pod("default", name + '-' + i).label("app", name))
                    .key();
            cluster.edit(pod, tree -> PodBuilder.markReady(tree, true, clock.instant()));
        }
        ResourceKey key =
                cluster.create(yaml("""
                apiVersion: autoscaling/v2
                kind: HorizontalPodAutoscaler
                metadata: {namespace: default, name: %s}
                spec:
                  scaleTargetRef: {apiVersion: example.com/v1, kind: Pool, name: %s}
                  maxReplicas: 9
                  behavior: {scaleDown: {stabilizationWindowSeconds: 0}}
                  metrics: [%s]
                """.formatted(name, name, metric))).key();
        Controller controller = new AutoscalerController(kinds, server.server.metrics(), server.server.adapters());
        var running = actors.spawn(controller.start(key, new Controller.Context(cluster, cluster, events, clock)));
        cluster.subscribe(
                FeedFilter.of(key.resource()).named(name),
                cluster.head(),
                change -> running.tell(new Controller.SelfChanged(change.object())));
        running.tell(new Controller.SelfChanged(cluster.existing(key)));
    }

    private static String external(String name) {
        return "{type: External, external: {metric: {name: " + name + "},"
                + " target: {type: AverageValue, averageValue: '10'}}}";
    }

    private static String pods(String name) {
        return "{type: Pods, pods: {metric: {name: " + name + ", selector: {matchLabels: {verb: GET}}},"
                + " target: {type: AverageValue, averageValue: '10'}}}";
    }

    private static String object(String described) {
        return "{type: Object, object: {metric: {name: hits}, describedObject: " + described
                + ", target: {type: Value, value: '10'}}}";
    }

    private static HttpHandler list(String kind, String items) {
        return answering(
                200, yaml("{kind: " + kind + ", items: [" + items + "]}").toString());
    }

    private static HttpHandler queue(String items) {
        return list("ExternalMetricValueList", items);
    }

    private static ResourceKey pool(String name) {
        return new ResourceKey("pools.example.com", "default", name);
    }

    private int size(String name) {
        return cluster.existing(pool(name)).tree().at("/spec/size").asInt();
    }

    private JsonNode autoscaler(String name) {
        return cluster.existing(new ResourceKey(Resources.HORIZONTAL_POD_AUTOSCALERS, "default", name))
                .tree();
    }

    private void awaitSize(String name, int size) {
        await().untilAsserted(() -> assertThat(
                        autoscaler(name).at("/status/desiredReplicas").asInt())
                .as("%s: %s", name, events.all())
                .isEqualTo(size));
        assertThat(size(name)).isEqualTo(size);
    }

    private void awaitFailure(String name, String message) {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> autoscaler(name).at("/status/conditions").size() > 0);
        assertThat(autoscaler(name).at("/status/conditions").valueStream())
                .as(name)
                .filteredOn(condition -> Json.text(condition, "status").equals("False"))
                .singleElement()
                .satisfies(condition -> assertThat(Json.text(condition, "message"))
                        .contains(message)
                        .hasSizeLessThan(1000));
    }

    @Test
    void sendsKubernetesRequestsAndScales() throws Exception {
        register(EXTERNAL, "v1beta1");
        register(CUSTOM, "v1beta1");
        adapter.register(CUSTOM, "v1beta2", "absent");
        adapter.metrics.put("s0|queue", queue("{value: '30'}, {value: 15000m}"));
        adapter.metrics.put("rate", list("MetricValueList", """
                {describedObject: {name: web-0}, value: '1'}, {describedObject: {name: web-1}, value: '2'}"""));
        adapter.metrics.put("hits", list("MetricValueList", "{value: '20'}"));
        autoscale("worker", external("s0|queue, selector: {matchLabels: {scaledobject.keda.sh/name: worker}}"));
        autoscale("web", pods("rate"));
        autoscale("front", object("{apiVersion: networking.k8s.io/v1, kind: Ingress, name: main}"));
        awaitSize("worker", 5);
        awaitSize("web", 1);
        awaitSize("front", 4);
        cluster.remove(ResourceKey.clusterScoped(Resources.API_SERVICES, "v1beta2." + CUSTOM));
        register(CUSTOM, "v1beta2");
        autoscale("all", object("{apiVersion: v1, kind: Namespace, name: another}"));
        awaitSize("all", 4);

        String custom = "/apis/custom.metrics.k8s.io/v1beta1/namespaces/default/";
        assertThat(adapter.requests.stream().map(StandInAdapter.Request::uri))
                .contains(
                        "/apis/external.metrics.k8s.io/v1beta1/namespaces/default/s0%7Cqueue"
                                + "?labelSelector=scaledobject.keda.sh%2Fname%3Dworker",
                        custom + "pods/*/rate?labelSelector=app%3Dweb&metricLabelSelector=verb%3DGET",
                        custom + "ingresses.networking.k8s.io/main/hits",
                        "/apis/custom.metrics.k8s.io/v1beta2/namespaces/default/metrics/hits");
        assertThat(adapter.requests).allSatisfy(request -> {
            assertThat(request.user()).isEqualTo("system:serviceaccount:kube-system:horizontal-pod-autoscaler");
            assertThat(request.groups())
                    .containsExactly(
                            "system:serviceaccounts", "system:serviceaccounts:kube-system", "system:authenticated");
        });
        assertThat(autoscaler("front").at("/status/currentMetrics")).isEqualTo(Json.read("""
                [{"type": "Object", "object": {"metric": {"name": "hits"}, "current": {"value": "20"},
                  "describedObject": {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "name": "main"}}}]"""));
        assertThat(events.messages("SuccessfulRescale"))
                .contains(
                        "New size: 4; reason: Ingress metric hits above target",
                        "New size: 5; reason: external metric s0|queue(&LabelSelector{MatchLabels:map[string]string{"
                                + "scaledobject.keda.sh/name: worker,},MatchExpressions:[]LabelSelectorRequirement{},})"
                                + " above target");
        assertThat(server.get("/apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers/worker")
                        .body())
                .contains("currentAverageValue", "22500m");
    }

    @Test
    void scalesToZeroAndBack() throws Exception {
        register(EXTERNAL, "v1beta1");
        adapter.metrics.put("jobs", queue("{value: '0'}"));
        autoscale("worker", external("jobs"));
        awaitSize("worker", 1);
        Kubectl kubectl = new Kubectl(server.kubeconfig());
        assertThat(kubectl.run("patch", "hpa.v1.autoscaling", "worker", "-p", "{\"spec\":{\"minReplicas\":0}}")
                        .output())
                .contains("patched");
        awaitSize("worker", 0);
        assertThat(kubectl.run("describe", "hpa", "worker").output())
                .containsPattern("ScaledToZero +True +ScaledToZero");
        assertThat(autoscaler("worker").at("/status/observedGeneration").asInt())
                .isEqualTo(2);
        adapter.metrics.put("jobs", queue("{value: '25'}"));
        kubectl.run("patch", "hpa", "worker", "-p", "{\"spec\":{\"maxReplicas\":8}}"); // begins a round at once
        awaitSize("worker", 3);
        assertThat(kubectl.run("autoscale", "pool", "worker", "--name=cpu", "--max=2")
                        .exitCode())
                .isZero();
        assertThat(kubectl.run("patch", "hpa.v1.autoscaling", "cpu", "-p", "{\"spec\":{\"minReplicas\":0}}")
                        .output())
                .contains("must specify at least one Object or External metric");
    }

    @Test
    void nonsenseScalesNothing() {
        register(EXTERNAL, "v1beta1");
        CompletableFuture<IOException> cutOff = new CompletableFuture<>();
        refuses("endless", "larger than 4 MiB", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            try {
                while (true) {
                    exchange.getResponseBody().write(new byte[1 << 16]);
                }
            } catch (IOException closed) {
                cutOff.complete(closed);
            }
        });
        await().until(cutOff::isDone);
        refuses("html", "is no ExternalMetricValueList: \"<p><p>", answering(200, "<p>".repeat(9000)));
        refuses("other", "is no ExternalMetricValueList", list("PodList", "{value: '0'}"));
        refuses("empty", "no metrics returned from external metrics API", queue(""));
        refuses("valueless", "but is missing", queue("{metricName: a}"));
        refuses("negative", "but is \"-1\"", queue("{value: '-1'}"));
        refuses("nan", "but is \"NaN\"", queue("{value: NaN}"));
        refuses("broken", "an error on the server (\"oops\")", answering(500, "oops\n"));
        refuses("status", "API: no scaler", answering(500, "{\"kind\": \"Status\", \"message\": \"no scaler\"}"));
        adapter.metrics.put("idle", queue("{value: '0'}"));
        autoscale("idle", external("idle"));
        awaitSize("idle", 1);
    }

    private void refuses(String name, String message, HttpHandler answer) {
        adapter.metrics.put(name, answer);
        autoscale(name, external(name));
        awaitFailure(name, message);
        assertThat(size(name)).isEqualTo(2);
    }

    @Test
    void saysWhatIsMissing() {
        autoscale("garbled", external("a"), "{size: 2}", "app in (");
        awaitFailure("garbled", "couldn't convert selector");
        autoscale("unselective", external("a"), "{size: 2}", "");
        awaitFailure("unselective", "missing a selector");
        autoscale("sizeless", external("a"), "{}", "app=sizeless");
        awaitFailure("sizeless", "the spec replicas field \".spec.size\" does not exist");
        autoscale("kind", object("{apiVersion: example.com/v1, kind: Pond, name: a}"));
        awaitFailure("kind", "unable to map kind Pond.example.com to resource");
        autoscale("none", pods("a"));
        awaitFailure("none", "no custom metrics API (custom.metrics.k8s.io) registered");
        adapter.register(CUSTOM, "v1beta2", "absent");
        autoscale("away", pods("a"));
        awaitFailure("away", "currently unable to handle the request (get pods.custom.metrics.k8s.io *)");
        register(EXTERNAL, "v1beta1");
        cluster.edit(
                ResourceKey.clusterScoped(Resources.CLUSTER_ROLES, "system:controller:horizontal-pod-autoscaler"),
                role -> role.withArray("rules").removeIf(rule -> rule.toString().contains(EXTERNAL)));
        autoscale("forbidden", external("a"));
        awaitFailure("forbidden", "horizontal-pod-autoscaler\" cannot list resource \"a\"");
        assertThat(adapter.requests).isEmpty();
    }

    @Test
    @Tag("thorough")
    void metricsThatHangDelayOnlyTheirOwnAutoscalers() {
        register(EXTERNAL, "v1beta1");
        adapter.metrics.put("silent", _ -> {});
        adapter.metrics.put("stalled", exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().flush();
        });
        adapter.metrics.put("quick", queue("{value: '40'}"));
        for (int i = 0; i < 8; i++) {
            autoscale("slow-" + i, external(i % 2 == 0 ? "silent" : "stalled"));
        }
        await().until(() -> adapter.requests.size() >= 8);
        autoscale("quick", external("quick"));
        awaitSize("quick", 4);
        assertThat(events.messages("FailedGetExternalMetric")).isEmpty();
        for (int i = 0; i < 8; i++) {
            awaitFailure("slow-" + i, "no complete response within 15 s");
            assertThat(size("slow-" + i)).isEqualTo(2);
        }
    }
}
