package dev.troupe.workload.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.metrics.ContainerUsage;
import dev.troupe.protocol.metrics.NodeUsage;
import dev.troupe.protocol.metrics.PodMetrics;
import dev.troupe.protocol.metrics.ResourceMetrics;
import dev.troupe.protocol.metrics.ResourceUsage;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.Builders;
import dev.troupe.workload.ControllerHarness;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever the load and restarts of the controller do, a workload stays within its bounds, and follows the load. */
class AutoscalerPropertyTest {
    private static final ResourceKey WEB = new ResourceKey(Resources.DEPLOYMENTS, "default", "web");
    private static final int STEPS = 60;
    private static final int MIN_REPLICAS = 2;
    private static final int MAX_REPLICAS = 6;

    /** What one pod should use. */
    private static final int MILLIS = 50;

    private volatile int loadMillis = 3 * MILLIS;
    private final ControllerHarness cluster = new ControllerHarness(
            Resources.HORIZONTAL_POD_AUTOSCALERS,
            new AutoscalerController(
                    Kinds.builtIn(), metrics(), (_, _) -> CompletableFuture.completedFuture(List.of())));
    private final Queue<Integer> violations = new ConcurrentLinkedQueue<>();
    private int created;

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** The pods share the load. */
    private ResourceMetrics metrics() {
        return nodes -> {
            List<StoredObject> pods = cluster.pods();
            long nanos = loadMillis * 1_000_000L / Math.max(1, pods.size());
            ResourceUsage usage = new ResourceUsage(cluster.clock.instant(), Duration.ofSeconds(10), 0, nanos, 1 << 20);
            List<PodMetrics> usages = pods.stream()
                    .map(pod -> new PodMetrics(
                            pod.key(),
                            pod.header().uid(),
                            List.of(new ContainerUsage("main", cluster.clock.instant(), usage))))
                    .toList();
            return CompletableFuture.completedFuture(List.of(new NodeUsage("node-1", usage, usages)));
        };
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void followsTheLoadWithinItsBounds(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        cluster.cluster.create(Builders.deployment("default", "web").replicas(MIN_REPLICAS));
        cluster.cluster.subscribe(FeedFilter.of(Resources.DEPLOYMENTS), 0, change -> {
            int replicas = replicas();
            if (replicas < MIN_REPLICAS || replicas > MAX_REPLICAS) {
                violations.add(replicas);
            }
        });
        run();
        cluster.create("""
                apiVersion: autoscaling/v2
                kind: HorizontalPodAutoscaler
                metadata: {name: web, namespace: default}
                spec:
                  minReplicas: %d
                  maxReplicas: %d
                  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
                  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}]
                """.formatted(MIN_REPLICAS, MAX_REPLICAS));
        for (int step = 0; step < STEPS; step++) {
            switch (random.nextInt(4)) {
                case 0 -> cluster.restart();
                case 1 -> loadMillis = random.nextInt(10) * MILLIS;
                default -> run();
            }
            cluster.clock.advance(AutoscalerReconciler.INTERVAL);
        }
        int wanted = MIN_REPLICAS + random.nextInt(MAX_REPLICAS - MIN_REPLICAS + 1);
        loadMillis = wanted * MILLIS - 5; // Shares are rounded up.
        for (int i = 0; i < 40; i++) {
            run();
            cluster.clock.advance(AutoscalerReconciler.INTERVAL);
        }
        assertThat(replicas()).as("seed %d", seed).isEqualTo(wanted);
        assertThat(violations).as("seed %d", seed).isEmpty();
    }

    /** Gives the workload as many running pods as it wants. */
    private void run() {
        List<StoredObject> pods = cluster.pods();
        pods.stream().skip(replicas()).forEach(pod -> cluster.cluster.remove(pod.key()));
        for (int i = pods.size(); i < replicas(); i++) {
            StoredObject pod = cluster.cluster.create(Builders.pod("default", "web-" + created++)
                    .label("app", "web")
                    .request("cpu", 2 * MILLIS + "m")
                    .onNode("node-1"));
            cluster.ready(pod, true);
            String longAgo = cluster.clock.instant().minus(Duration.ofHours(1)).toString();
            cluster.cluster.edit(pod.key(), tree -> Json.child(tree, "status").put("startTime", longAgo));
        }
    }

    private int replicas() {
        return cluster.cluster.existing(WEB).tree().at("/spec/replicas").asInt();
    }
}
