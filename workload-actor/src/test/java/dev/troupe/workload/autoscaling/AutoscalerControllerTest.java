package dev.troupe.workload.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.metrics.ContainerUsage;
import dev.troupe.protocol.metrics.MetricAdapters;
import dev.troupe.protocol.metrics.NodeUsage;
import dev.troupe.protocol.metrics.PodMetrics;
import dev.troupe.protocol.metrics.ResourceMetrics;
import dev.troupe.protocol.metrics.ResourceUsage;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.testkit.Builders;
import dev.troupe.workload.ControllerHarness;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The controller on an in-memory cluster with the rules of real entities. */
class AutoscalerControllerTest {
    private static final ResourceKey WEB = new ResourceKey(Resources.DEPLOYMENTS, "default", "web");

    private final AtomicLong usedMillis = new AtomicLong(100);
    private final BlockingQueue<CompletableFuture<List<MetricAdapters.Value>>> asked = new LinkedBlockingQueue<>();
    private final ControllerHarness harness = new ControllerHarness(
            Resources.HORIZONTAL_POD_AUTOSCALERS, new AutoscalerController(Kinds.builtIn(), metrics(), this::queue));

    @AfterEach
    void stop() {
        harness.close();
    }

    /** Every pod uses the same. */
    private ResourceMetrics metrics() {
        return nodes -> {
            ResourceUsage usage = new ResourceUsage(
                    harness.clock.instant(), Duration.ofSeconds(10), 0, usedMillis.get() * 1_000_000, 1 << 20);
            List<PodMetrics> pods = harness.pods().stream()
                    .map(pod -> new PodMetrics(
                            pod.key(),
                            pod.header().uid(),
                            List.of(new ContainerUsage("main", harness.clock.instant(), usage))))
                    .toList();
            return CompletableFuture.completedFuture(List.of(new NodeUsage("node-1", usage, pods)));
        };
    }

    /** An adapter that answers when the test tells it to. */
    private CompletableFuture<List<MetricAdapters.Value>> queue(UserInfo caller, MetricAdapters.Query query) {
        CompletableFuture<List<MetricAdapters.Value>> answer = new CompletableFuture<>();
        asked.add(answer);
        return answer;
    }

    private ResourceKey autoscaler(String name, String target) {
        return harness.create("""
                apiVersion: autoscaling/v2
                kind: HorizontalPodAutoscaler
                metadata: {name: %s, namespace: default}
                spec:
                  maxReplicas: 5
                  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: %s}
                  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}]
                """.formatted(name, target));
    }

    private void workload(String name, String podLabel) {
        harness.cluster.create(Builders.deployment("default", name).replicas(2));
        for (int i = 0; i < 2; i++) {
            StoredObject pod = harness.cluster.create(Builders.pod("default", name + '-' + i)
                    .label("app", podLabel)
                    .request("cpu", "100m")
                    .onNode("node-1"));
            harness.ready(pod, true);
            harness.cluster.edit(
                    pod.key(),
                    tree -> Json.child(tree, "status")
                            .put("startTime", harness.clock.instant().toString()));
        }
        harness.clock.advance(Duration.ofHours(1));
    }

    private int replicas() {
        return harness.cluster.existing(WEB).tree().at("/spec/replicas").asInt();
    }

    private String condition(ResourceKey key, String type) {
        return Json.text(Conditions.find(harness.cluster.existing(key).tree(), type), "reason");
    }

    @Test
    void scalesUpAtOnceAndDownWhenTheLoadStaysLow() {
        workload("web", "web");
        ResourceKey key = autoscaler("web", "web");
        await().untilAsserted(() -> assertThat(replicas()).isEqualTo(4));
        await().untilAsserted(() -> assertThat(condition(key, "AbleToScale")).isEqualTo("SucceededRescale"));
        assertThat(harness.events.messages("SuccessfulRescale"))
                .containsExactly("New size: 4; reason: cpu resource utilization (percentage of request) above target");
        usedMillis.set(1);
        Instant begin = harness.clock.instant();
        await().pollInterval(Duration.ofMillis(5)).until(() -> {
            harness.clock.advance(AutoscalerReconciler.INTERVAL);
            return replicas() == 1;
        });
        assertThat(Duration.between(begin, harness.clock.instant())).isGreaterThanOrEqualTo(Duration.ofMinutes(5));
    }

    @ParameterizedTest
    @CsvSource({"nothing, 4", "scale, 0", "delete, 2", "limit, 2"})
    void aLateAnswerDoesNotOverruleWhatHappenedMeanwhile(String meanwhile, int expected) {
        workload("web", "web");
        ResourceKey key = harness.create("""
                apiVersion: autoscaling/v2
                kind: HorizontalPodAutoscaler
                metadata: {name: web, namespace: default}
                spec:
                  maxReplicas: 5
                  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
                  metrics: [{type: External, external: {metric: {name: queue}, target: {type: AverageValue, averageValue: "1"}}}]
                """);
        await().until(() -> !asked.isEmpty());
        harness.rest();
        switch (meanwhile) {
            case "scale" -> harness.patch(WEB, "{\"spec\":{\"replicas\":0}}");
            case "delete" -> harness.delete(key);
            case "limit" -> harness.patch(key, "{\"spec\":{\"maxReplicas\":2}}");
            default -> {}
        }
        asked.remove().complete(List.of(new MetricAdapters.Value("", 4_000)));
        harness.rest();
        assertThat(replicas()).isEqualTo(expected);
    }

    @Test
    void aMissingTargetDisturbsNobody() {
        workload("web", "web");
        ResourceKey lost = autoscaler("lost", "gone");
        autoscaler("web", "web");
        await().untilAsserted(() -> assertThat(condition(lost, "AbleToScale")).isEqualTo("FailedGetScale"));
        assertThat(harness.events.messages("FailedGetScale")).contains("deployments/scale.apps \"gone\" not found");
        await().untilAsserted(() -> assertThat(replicas()).isEqualTo(4));
    }

    @Test
    void twoAutoscalersForTheSamePodsDoNothing() {
        usedMillis.set(50);
        workload("web", "web");
        ResourceKey first = autoscaler("first", "web");
        autoscaler("second", "web");
        usedMillis.set(100);
        await().untilAsserted(() -> {
            harness.clock.advance(AutoscalerReconciler.INTERVAL);
            assertThat(condition(first, "ScalingActive")).isEqualTo("AmbiguousSelector");
        });
        assertThat(harness.events.messages("AmbiguousSelector"))
                .contains("pods by selector app=web are controlled by multiple HPAs: [default/first default/second]");
        assertThat(replicas()).isEqualTo(2);
    }

    @Test
    void writesNothingWhileNothingChanges() {
        usedMillis.set(50);
        workload("web", "web");
        ResourceKey key = autoscaler("web", "web");
        await().untilAsserted(() -> assertThat(condition(key, "ScalingActive")).isEqualTo("ValidMetricFound"));
        harness.clock.advance(AutoscalerReconciler.INTERVAL);
        await().untilAsserted(() -> assertThat(condition(key, "AbleToScale")).isEqualTo("ReadyForNewScale"));
        long revision = harness.cluster.existing(key).revision();
        for (int i = 0; i < 10; i++) {
            harness.clock.advance(AutoscalerReconciler.INTERVAL);
        }
        assertThat(harness.cluster.existing(key).revision()).isEqualTo(revision);
        assertThat(replicas()).isEqualTo(2);
    }
}
