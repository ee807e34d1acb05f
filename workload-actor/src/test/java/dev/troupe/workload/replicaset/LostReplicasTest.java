package dev.troupe.workload.replicaset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.NodeLost;
import dev.troupe.workload.ControllerHarness;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A ReplicaSet whose pods have the condition {@link NodeLost}. */
class LostReplicasTest {
    private static final String WEB = """
            apiVersion: apps/v1
            kind: ReplicaSet
            metadata: {name: web, namespace: default}
            spec:
              replicas: 3
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: c, image: web}]}
            """;

    private final ControllerHarness harness = new ControllerHarness("replicasets.apps", new ReplicaSetController());
    private final ResourceKey web = harness.create(WEB);

    @AfterEach
    void stop() {
        harness.close();
    }

    private List<ResourceKey> alive() {
        harness.settle(web);
        return harness.pods().stream()
                .filter(pod -> !pod.header().terminating())
                .map(StoredObject::key)
                .toList();
    }

    /** Each pod gets a node of its own, so that no rule for crowded nodes decides. */
    private void runNewPods() {
        harness.settle(web);
        for (StoredObject pod : harness.pods()) {
            if (pod.header().nodeName().isEmpty()) {
                harness.bind(pod, "node-" + pod.key().name());
                harness.ready(pod, true);
            }
        }
    }

    private void report(ResourceKey pod, boolean lost, boolean ready) {
        harness.cluster.edit(pod, tree -> {
            Conditions.set(Json.child(tree, "status"), "Ready", ready, harness.clock.instant());
            Conditions.set(Json.child(tree, "status"), NodeLost.CONDITION, lost, harness.clock.instant());
        });
    }

    private List<ResourceKey> loseOne() {
        runNewPods();
        List<ResourceKey> originals = alive();
        harness.clock.advance(Duration.ofMinutes(10));
        report(originals.getFirst(), true, false);
        assertThat(alive()).hasSize(4).containsAll(originals);
        runNewPods();
        harness.clock.advance(Duration.ofSeconds(30));
        return originals;
    }

    @Test
    void theReplacementGoesWhenTheOriginalIsReadyAgain() {
        List<ResourceKey> originals = loseOne();
        report(originals.getFirst(), false, true);
        assertThat(alive()).containsExactlyInAnyOrderElementsOf(originals);
    }

    @Test
    void theOriginalGoesIfItHasNotSurvived() {
        List<ResourceKey> originals = loseOne();
        report(originals.getFirst(), false, false);
        assertThat(alive()).hasSize(3).doesNotContain(originals.getFirst());
    }

    @Test
    void replacementsThatAreLostTooDoNotMultiply() {
        for (int round = 0; round < 4; round++) {
            alive().forEach(pod -> report(pod, true, false));
        }
        assertThat(alive()).hasSize(9);
    }

    @Test
    void aSetThatShrinksToNothingDeletesLostPodsToo() {
        loseOne();
        harness.patch(web, "{\"spec\":{\"replicas\":0}}");
        assertThat(alive()).isEmpty();
    }
}
