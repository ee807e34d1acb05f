package dev.troupe.workload.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.PodBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BudgetStatusTest {
    private static final Predicate<StoredObject> READY =
            pod -> pod.asPod().status().isReady();
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private static ObjectNode budget(String spec) {
        return (ObjectNode) Json.read(
                "{\"metadata\":{\"name\":\"b\",\"generation\":3},\"spec\":{" + spec.replace('\'', '"') + "}}");
    }

    private static StoredObject pod(int number, boolean ready) {
        PodBuilder pod = Builders.pod("default", "p" + number);
        ObjectNode tree = (ready ? pod.ready(NOW) : pod.phase("Running")).tree();
        return StoredObject.of(Builders.key(tree), tree);
    }

    private static List<StoredObject> pods(int ready, int unready) {
        List<StoredObject> pods = new ArrayList<>();
        for (int i = 0; i < ready + unready; i++) {
            pods.add(pod(i, i < ready));
        }
        return pods;
    }

    /** The columns: spec, ready and other pods, scale, then expected, desired and allowed. */
    @ParameterizedTest
    @CsvSource(quoteCharacter = '~', textBlock = """
            'minAvailable':2,       3, 0, 9,  3, 2, 1
            'minAvailable':2,       1, 2, 9,  3, 2, 0
            'minAvailable':0,       0, 0, 9,  0, 0, 0
            'minAvailable':'50%',   3, 0, 3,  3, 2, 1
            'minAvailable':'100%',  3, 0, 3,  3, 3, 0
            'maxUnavailable':1,     3, 0, 3,  3, 2, 1
            'maxUnavailable':1,     2, 0, 3,  3, 2, 0
            'maxUnavailable':'30%', 10, 0, 10, 10, 7, 3
            'maxUnavailable':'1%',  10, 0, 10, 10, 9, 1
            'maxUnavailable':9,     3, 0, 3,  3, 0, 3
            """)
    void countsWhatMayBeEvicted(
            String spec, int ready, int unready, int scale, int expected, int desired, int allowed) {
        ObjectNode status = BudgetStatus.of(
                        budget(spec), pods(ready, unready), READY, pods -> new BudgetStatus.Expected(scale, false), NOW)
                .status();
        assertThat(status.path("expectedPods").asInt()).isEqualTo(expected);
        assertThat(status.path("desiredHealthy").asInt()).isEqualTo(desired);
        assertThat(status.path("currentHealthy").asInt()).isEqualTo(ready);
        assertThat(status.path("disruptionsAllowed").asInt()).isEqualTo(allowed);
        assertThat(status.path("observedGeneration").asInt()).isEqualTo(3);
        assertThat(Json.text(Conditions.in(status.path("conditions"), "DisruptionAllowed"), "reason"))
                .isEqualTo(allowed > 0 ? "SufficientPods" : "InsufficientPods");
    }

    @Test
    void evictedPodsCountNoMoreUntilTwoMinutesHavePassed() {
        ObjectNode budget = budget("'minAvailable':1");
        Json.child(Json.child(budget, "status"), "disruptedPods")
                .put("p0", NOW.toString())
                .put("gone", NOW.toString());
        BudgetStatus fresh = BudgetStatus.of(budget, pods(2, 0), READY, pods -> unused(), NOW.plusSeconds(60));
        assertThat(fresh.status().path("currentHealthy").asInt()).isEqualTo(1);
        assertThat(fresh.status().path("disruptedPods").toString()).isEqualTo("{\"p0\":\"" + NOW + "\"}");
        assertThat(fresh.recheck()).isEqualTo(NOW.plusSeconds(120));
        BudgetStatus late = BudgetStatus.of(budget, pods(2, 0), READY, pods -> unused(), NOW.plusSeconds(121));
        assertThat(late.status().path("currentHealthy").asInt()).isEqualTo(2);
        assertThat(late.status().has("disruptedPods")).isFalse();
    }

    private static BudgetStatus.Expected unused() {
        throw new AssertionError("the scale of owners does not matter here");
    }

    /** Otherwise the controller would repeat its write for ever. */
    @Test
    void theFirstStatusOfABudgetThatFailsIsStoredAsItIsWritten() {
        ManualClock clock = new ManualClock();
        InMemoryCluster cluster = new InMemoryCluster(clock);
        ResourceKey key = cluster.create((ObjectNode) Json.read("""
                {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "web", "namespace": "default"},
                 "spec": {"maxUnavailable": 1, "selector": {}}}""")).key();
        ObjectNode budget = cluster.existing(key).tree();
        budget.set("status", BudgetStatus.failed(budget, "no scale", clock.instant()));

        WriteRequest update =
                new WriteRequest.Update(key, "status", budget, WriteOptions.internal("test", clock.instant()));
        JsonNode stored =
                cluster.write(update).toCompletableFuture().join().object().tree();

        assertThat(stored.at("/status/conditions/0/reason").asText()).isEqualTo("SyncFailed");
        assertThat(BudgetStatus.failed(stored, "no scale", clock.instant())).isEqualTo(stored.path("status"));
    }
}
