package dev.troupe.workload.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.pod.Disruption;
import dev.troupe.testkit.Builders;
import dev.troupe.workload.ControllerHarness;
import dev.troupe.workload.plan.PodSummary;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever pods and restarts of the controller do, evictions leave as many healthy pods as the budget requires. */
@Tag("thorough")
final class DisruptionBudgetPropertyTest {
    private static final int STEPS = 80;
    private static final int PODS = 8;

    private final ControllerHarness cluster =
            new ControllerHarness(Resources.POD_DISRUPTION_BUDGETS, new DisruptionController(Kinds.builtIn()));
    private int created;

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 4", "3, 6", "4, 8"})
    void evictionsLeaveEnoughPods(long seed, int least) {
        SplittableRandom random = new SplittableRandom(seed);
        ResourceKey budget = cluster.create("""
                apiVersion: policy/v1
                kind: PodDisruptionBudget
                metadata: {name: web, namespace: default}
                spec: {minAvailable: %d, selector: {matchLabels: {app: web}}}
                """.formatted(least));
        int evicted = 0;
        for (int step = 1; step <= STEPS; step++) {
            happen(random);
            cluster.rest();
            // Several at the same time, before the controller has seen the first one.
            for (int i = random.nextInt(4); i > 0; i--) {
                evicted += evict(budget, random, least) ? 1 : 0;
            }
        }
        assertThat(evicted).as("seed %d", seed).isGreaterThan(least == PODS ? -1 : 0);
        // Evictions that did not happen count for two minutes.
        cluster.clock.advance(Duration.ofMinutes(3));
        replace();
        cluster.rest();
        assertThat(cluster.status(budget).path("currentHealthy").asInt()).isEqualTo(PODS);
        assertThat(cluster.status(budget).path("disruptionsAllowed").asInt()).isEqualTo(PODS - least);
    }

    private void happen(SplittableRandom random) {
        switch (random.nextInt(5)) {
            case 0 -> cluster.restart();
            case 1 -> cluster.clock.advance(Duration.ofSeconds(random.nextInt(100)));
            case 2 -> healthy().stream().findFirst().ifPresent(pod -> cluster.ready(pod, false));
            default -> replace();
        }
    }

    /** Makes the pods complete and healthy again, as their owner and their nodes do. */
    private void replace() {
        cluster.pods().stream().filter(pod -> pod.header().terminating()).forEach(cluster::stopped);
        while (cluster.pods().size() < PODS) {
            cluster.cluster.create(Builders.pod("default", "web-" + created++)
                    .label("app", "web")
                    .onNode("n1"));
        }
        cluster.pods().forEach(pod -> cluster.ready(pod, true));
    }

    /** As the API server: asks the budget first, then deletes the pod. */
    private boolean evict(ResourceKey budget, SplittableRandom random, int least) {
        List<StoredObject> pods = healthy();
        if (pods.isEmpty()) {
            return false;
        }
        StoredObject pod = pods.get(random.nextInt(pods.size()));
        var asked = cluster.cluster
                .write(new WriteRequest.Update(
                        budget,
                        Disruption.SUBRESOURCE,
                        Json.object().put(Disruption.POD, pod.key().name()),
                        WriteOptions.internal("test", cluster.clock.instant())))
                .toCompletableFuture();
        if (asked.isCompletedExceptionally()) {
            return false;
        }
        cluster.delete(pod.key());
        assertThat(healthy()).hasSizeGreaterThanOrEqualTo(least);
        return true;
    }

    private List<StoredObject> healthy() {
        return cluster.pods().stream()
                .filter(pod -> PodSummary.of(pod).ready() && !pod.header().terminating())
                .toList();
    }
}
