package dev.troupe.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.api.StopAfter;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.workload.job.JobController;
import dev.troupe.workload.replicaset.ReplicaSetController;
import dev.troupe.workload.statefulset.StatefulSetController;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A workload with billions of replicas creates pods only as fast as they start. Large objects reach the limit soon. */
class PendingPodLimitTest {
    private static final String WORKLOAD = """
            apiVersion: %s
            kind: %s
            metadata: {name: many, namespace: default, annotations: {note: %s}}
            spec:
              %s
              template:
                metadata: {labels: {app: many}}
                spec: {restartPolicy: %s, containers: [{name: main, image: "test/main:1"}]}
            """;
    private static final String NOTE = "x".repeat(250_000);
    private static final String REPLICAS = "replicas: 2147483647\n  selector: {matchLabels: {app: many}}";

    @Test
    void replicaSet() {
        check(
                "replicasets.apps",
                new ReplicaSetController(),
                WORKLOAD.formatted("apps/v1", "ReplicaSet", NOTE, REPLICAS, "Always"));
    }

    @Test
    void parallelStatefulSet() {
        String spec = REPLICAS + "\n  podManagementPolicy: Parallel";
        check(
                "statefulsets.apps",
                new StatefulSetController(StopAfter.NEVER),
                WORKLOAD.formatted("apps/v1", "StatefulSet", NOTE, spec, "Always"));
    }

    @Test
    void job() {
        String spec = "parallelism: 2147483647\n  manualSelector: true\n  selector: {matchLabels: {app: many}}";
        check("jobs.batch", new JobController(), WORKLOAD.formatted("batch/v1", "Job", NOTE, spec, "Never"));
    }

    private static void check(String resource, Controller controller, String yaml) {
        try (ControllerHarness cluster = new ControllerHarness(resource, controller)) {
            cluster.create(yaml);
            await().until(() -> !cluster.pods().isEmpty());
            cluster.rest();
            int pending = cluster.pods().size();
            assertThat((long) pending * NOTE.length())
                    .isBetween(1L, Runtime.getRuntime().maxMemory() / 8);
            assertThat(cluster.events.messages("TooManyPendingPods")).hasSize(1);

            for (StoredObject pod : cluster.pods().subList(0, 5)) {
                cluster.bind(pod, "n1");
                cluster.ready(pod, true);
            }
            await().until(() -> {
                cluster.clock.advance(Duration.ofSeconds(1)); // a ReplicaSet pauses after many changes
                return cluster.pods().size() > pending;
            });
        }
    }
}
