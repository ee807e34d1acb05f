package dev.troupe.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.StopAfter;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.journal.Cause;
import dev.troupe.protocol.object.RequestOrigin;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.pod.PodPhases;
import dev.troupe.workload.daemonset.DaemonSetController;
import dev.troupe.workload.deployment.DeploymentController;
import dev.troupe.workload.job.JobController;
import dev.troupe.workload.replicaset.ReplicaSetController;
import dev.troupe.workload.statefulset.StatefulSetController;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The causes that controllers give for their writes, also when several triggers arrive together. */
final class CausesTest {
    private static final String WORKLOAD = """
            apiVersion: %s
            kind: %s
            metadata: {name: web, namespace: default}
            spec:
              %s
              template:
                metadata: {labels: {app: web}}
                spec: {restartPolicy: %s, containers: [{name: main, image: one}]}
            """;
    private static final String SELECTOR = "selector: {matchLabels: {app: web}}";
    private static final String NEW_IMAGE =
            "{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"main\",\"image\":\"two\"}]}}}}";

    private final List<Cause> causes = new CopyOnWriteArrayList<>();
    private volatile boolean refusesCreations;

    /** Records the causes of the accepted writes to one resource. */
    private ControllerHarness start(String resource, Controller controller, String written) {
        ControllerHarness harness = new ControllerHarness(resource, controller);
        harness.cluster.refuse(request -> {
            Cause cause = RequestOrigin.causeOf(request.options());
            if (cause != null && refusesCreations && request instanceof WriteRequest.Create) {
                return ApiException.forbidden(request.key(), "exceeded quota");
            }
            if (cause != null && request.key().resource().equals(written)) {
                causes.add(cause);
            }
            return null;
        });
        return harness;
    }

    private static ResourceKey create(ControllerHarness harness, String kind, int replicas) {
        return harness.create(
                WORKLOAD.formatted("apps/v1", kind, "replicas: " + replicas + "\n  " + SELECTOR, "Always"));
    }

    private static void scale(ControllerHarness harness, ResourceKey key, int replicas) {
        harness.patch(key, "{\"spec\":{\"replicas\":" + replicas + "}}");
    }

    /** The causes since the last call; with their revisions where these name the very row. */
    private List<String> taken(ControllerHarness harness) {
        harness.rest();
        Set<String> exact = Set.of("replaces", "corrects", "node", "surplus");
        List<String> texts = causes.stream()
                .map(cause -> cause.reason() + (exact.contains(cause.reason()) ? " " + cause.revision() : ""))
                .toList();
        causes.clear();
        return texts;
    }

    @Test
    void aReplicaSetTellsNewPodsFromReplacementsWhileBothWait() {
        try (ControllerHarness harness = start("replicasets.apps", new ReplicaSetController(), "pods")) {
            ResourceKey set = create(harness, "ReplicaSet", 2);
            assertThat(taken(harness)).containsExactly("more", "more");

            refusesCreations = true;
            long deleted =
                    harness.cluster.remove(harness.pods().getFirst().key()).revision();
            scale(harness, set, 3);
            assertThat(taken(harness)).isEmpty();
            refusesCreations = false;
            harness.ready(harness.pods().getFirst(), true);
            harness.rest();
            harness.clock.advance(Duration.ofMinutes(1));
            assertThat(taken(harness)).containsExactlyInAnyOrder("replaces " + deleted, "more");

            scale(harness, set, 2);
            assertThat(taken(harness)).containsExactly("fewer");
            scale(harness, set, 3);
            assertThat(taken(harness)).containsExactly("more");
        }
    }

    @Test
    void aControllerThatHasMissedTheCauseDoesNotGuess() {
        try (ControllerHarness harness = start("replicasets.apps", new ReplicaSetController(), "pods")) {
            create(harness, "ReplicaSet", 1);
            taken(harness);
            refusesCreations = true;
            harness.cluster.remove(harness.pods().getFirst().key());
            harness.rest();
            refusesCreations = false;
            harness.restart();

            assertThat(taken(harness)).containsExactly("unknown");
        }
    }

    @Test
    void aDeploymentTellsItsOwnSpecFromChangesOfItsReplicaSet() {
        try (ControllerHarness harness = start("deployments.apps", new DeploymentController(), "replicasets.apps")) {
            ResourceKey web = create(harness, "Deployment", 2);
            assertThat(taken(harness)).containsExactly("template");
            scale(harness, web, 3);
            assertThat(taken(harness)).containsExactly("resized");

            ResourceKey set =
                    harness.cluster.committed("replicasets.apps").getFirst().key();
            long scaled = harness.cluster
                    .edit(set, tree -> Json.child(tree, "spec").put("replicas", 1))
                    .revision();
            assertThat(taken(harness)).containsExactly("corrects " + scaled);
            long deleted = harness.cluster.remove(set).revision();
            assertThat(taken(harness)).containsExactly("replaces " + deleted);
            harness.patch(web, NEW_IMAGE);
            assertThat(taken(harness)).containsOnly("template");
        }
    }

    @Test
    void aStatefulSetKnowsWhyAnOrdinalIsFree() {
        try (ControllerHarness harness =
                start("statefulsets.apps", new StatefulSetController(StopAfter.NEVER), "pods")) {
            ResourceKey set = create(harness, "StatefulSet", 1);
            assertThat(taken(harness)).containsExactly("more");
            long deleted = harness.cluster.remove(harness.pod("web-0").key()).revision();
            assertThat(taken(harness)).containsExactly("replaces " + deleted);

            harness.ready(harness.pod("web-0"), true);
            harness.patch(set, NEW_IMAGE);
            assertThat(taken(harness))
                    .hasSize(2)
                    .startsWith("template")
                    .last()
                    .asString()
                    .startsWith("replaces");
            scale(harness, set, 0);
            assertThat(taken(harness)).containsExactly("fewer");
            scale(harness, set, 1);
            assertThat(taken(harness)).containsExactly("more");
        }
    }

    @Test
    void aDaemonSetNamesTheChangeOfTheNode() {
        try (ControllerHarness harness = start("daemonsets.apps", new DaemonSetController(), "pods")) {
            harness.node("a");
            harness.create(WORKLOAD.formatted("apps/v1", "DaemonSet", SELECTOR, "Always"));
            assertThat(taken(harness)).containsExactly("template");
            long deleted =
                    harness.cluster.remove(harness.pods().getFirst().key()).revision();
            assertThat(taken(harness)).containsExactly("replaces " + deleted);

            StoredObject node = harness.node("b");
            assertThat(taken(harness)).containsExactly("node " + node.revision());
            StoredObject tainted = harness.cluster.edit(
                    node.key(),
                    tree -> Json.child(tree, "spec")
                            .putArray("taints")
                            .addObject()
                            .put("key", "k")
                            .put("effect", "NoExecute"));
            assertThat(taken(harness)).containsExactly("node " + tainted.revision());
        }
    }

    @Test
    void aJobReplacesOnlyPodsThatHaveFailed() {
        try (ControllerHarness harness = start("jobs.batch", new JobController(), "pods")) {
            harness.create(WORKLOAD.formatted("batch/v1", "Job", "completions: 2", "Never"));
            assertThat(taken(harness)).containsExactly("work");
            long failed = harness.cluster
                    .edit(
                            harness.pods().getFirst().key(),
                            tree -> Json.child(tree, "status").put("phase", "Failed"))
                    .revision();
            harness.rest();
            harness.clock.advance(Duration.ofMinutes(1));
            assertThat(taken(harness)).containsExactly("replaces " + failed);

            harness.pods().stream()
                    .filter(pod -> !PodPhases.finished(pod))
                    .forEach(pod -> harness.finish(pod, "Succeeded"));
            assertThat(taken(harness)).containsExactly("work");
        }
    }
}
