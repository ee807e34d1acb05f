package dev.troupe.workload.guard.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.workload.guard.plan.GuardNotes.Setup;
import dev.troupe.workload.guard.plan.GuardNotes.Watched;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RolloutEvidenceTest {
    private static final Duration WINDOW = Duration.ofMinutes(1);

    private final ManualClock clock = new ManualClock();
    private final InMemoryCluster cluster = new InMemoryCluster(clock);

    private StoredObject put(String resource, String namespace, String name, String json) {
        return cluster.put(new ResourceKey(resource, namespace, name), (ObjectNode) Json.read(json));
    }

    private void reportPlaces(String places) {
        put(Resources.NODES, "", "n1", """
                {"metadata": {"name": "n1", "annotations": {"local.troupe.dev/volume-places": "%s"}},
                 "status": {"declaredFeatures": ["TroupeClusterVersion7"], "conditions": [{"type": "Ready", "status": "True"}]}}""".formatted(places));
    }

    /** A StatefulSet whose only pod is new, and waits for its volume {@code pv}. */
    private GuardedWorkload waitingWorkload() {
        String template = """
                {"spec": {"containers": [{"name": "c", "image": "db:2"}]}}""";
        StoredObject set = put(Resources.STATEFUL_SETS, "shop", "db", """
                {"metadata": {"name": "db", "namespace": "shop"}, "spec": {"replicas": 1, "template": %s}}""".formatted(template));
        String owned = """
                "namespace": "shop", "labels": {"controller-revision-hash": "db-2"}, "ownerReferences":
                  [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "db", "uid": "%s", "controller": true}]""".formatted(set.header().uid());
        put(Resources.CONTROLLER_REVISIONS, "shop", "db-2", """
                {"metadata": {"name": "db-2", %s}, "revision": 2, "data": {"spec": {"template": %s}}}""".formatted(owned, template));
        put(Resources.PERSISTENT_VOLUME_CLAIMS, "shop", "data", """
                {"metadata": {"name": "data", "namespace": "shop"}, "spec": {"volumeName": "pv"}}""");
        put(Resources.PODS, "shop", "db-0", """
                {"metadata": {"name": "db-0", %s}, "status": {"phase": "Pending"},
                 "spec": {"nodeName": "n1", "containers": [{"name": "c", "image": "db:2"}],
                          "volumes": [{"name": "v", "persistentVolumeClaim": {"claimName": "data"}}]}}""".formatted(owned));
        return new GuardedWorkload(set);
    }

    /** The first verdict within this time. */
    private Optional<GuardFinding> watch(RolloutEvidence evidence, GuardedWorkload workload, Duration time) {
        for (long check = 0; check < time.dividedBy(RolloutEvidence.CHECK_INTERVAL); check++) {
            clock.advance(RolloutEvidence.CHECK_INTERVAL);
            WorkloadSnapshot scene = WorkloadSnapshot.read(cluster, workload, "old", List.of(), clock.instant());
            GuardFinding finding = evidence.check(scene, WINDOW, Map.of(), clock.instant());
            if (!(finding instanceof GuardFinding.Open)) {
                return Optional.of(finding);
            }
        }
        return Optional.empty();
    }

    @Test
    void theTimeOfAVolumesMigrationDoesNotCountAgainstItsPod() {
        GuardedWorkload workload = waitingWorkload();
        Setup change = Setup.of(workload, Map.of());
        Watched watched = new Watched(change, change, clock.millis(), clock.millis(), false, false, 0);
        RolloutEvidence evidence = new RolloutEvidence(new Setup("old", "old", Map.of()), watched, false);

        reportPlaces("pv plain migrating");
        assertThat(watch(evidence, workload, WINDOW.multipliedBy(10))).isEmpty();

        reportPlaces("other plain migrating\\npv btrfs resting");
        assertThat(watch(evidence, workload, WINDOW)).isEmpty();
        assertThat(watch(evidence, workload, WINDOW)).containsInstanceOf(GuardFinding.Failed.class);
    }
}
