package dev.troupe.workload.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.StopAfter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.ExclusivePods;
import dev.troupe.workload.ControllerHarness;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StatefulSetControllerTest {
    private static final String DB = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db, namespace: default}
            spec:
              replicas: 3
              serviceName: nodes
              selector: {matchLabels: {app: db}}
              template:
                metadata: {labels: {app: db}}
                spec: {containers: [{name: main, image: "test/main:1"}]}
            """;
    private static final String WITH_CLAIMS = DB + """
              volumeClaimTemplates:
              - metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            """;

    private final ControllerHarness cluster =
            new ControllerHarness("statefulsets.apps", new StatefulSetController(StopAfter.NEVER));

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void podsOfOlderVersionsGetTheDefaultWhileTheyRun() {
        ResourceKey db = start(DB);
        String uid = cluster.pod("db-0").header().uid();
        cluster.cluster.edit(
                cluster.pod("db-0").key(),
                pod -> pod.withObject("/metadata").putObject("annotations").put(ExclusivePods.ANNOTATION, "true"));
        cluster.settle(db);
        assertThat(cluster.pod("db-0").header().uid()).isEqualTo(uid);
        assertThat(cluster.pod("db-0").tree().at("/metadata/annotations"))
                .hasToString("{\"troupe.dev/stop-after\":\"never\"}");
    }

    @Test
    void aTemplateThatAsksForExclusivePodsKeepsItsMeaning() {
        start(DB.replace("{labels: {app: db}", "{labels: {app: db}, annotations: {troupe.dev/exclusive: 'true'}"));
        assertThat(ExclusivePods.askedTime(cluster.pod("db-0").tree())).contains(Duration.ZERO);
    }

    @Test
    void startsOnePodAfterTheOther() {
        ResourceKey db = start(DB);
        assertThat(names()).containsExactly("db-0");
        StoredObject pod = cluster.pod("db-0");
        assertThat(pod.header().labels())
                .containsEntry("app", "db")
                .containsEntry("statefulset.kubernetes.io/pod-name", "db-0")
                .containsEntry("apps.kubernetes.io/pod-index", "0")
                .containsEntry(
                        "controller-revision-hash",
                        cluster.revisions().getFirst().key().name());
        assertThat(pod.tree().at("/spec/hostname").asText()).isEqualTo("db-0");
        assertThat(pod.tree().at("/spec/subdomain").asText()).isEqualTo("nodes");
        assertThat(ExclusivePods.is(pod.tree())).isTrue();
        assertThat(ExclusivePods.askedTime(pod.tree()))
                .as("it is never stopped")
                .isEmpty();
        runAll(db);
        assertThat(names()).containsExactly("db-0", "db-1");
        runAll(db);
        runAll(db);
        assertThat(names()).containsExactly("db-0", "db-1", "db-2");
        JsonNode status = cluster.status(db);
        for (String field :
                List.of("replicas", "readyReplicas", "availableReplicas", "currentReplicas", "updatedReplicas")) {
            assertThat(status.path(field).asInt()).as(field).isEqualTo(3);
        }
        assertThat(status.path("currentRevision")).isEqualTo(status.path("updateRevision"));
    }

    @Test
    void stopsTheHighestOrdinalFirst() {
        ResourceKey db = running(DB);
        cluster.patch(db, "{\"spec\":{\"replicas\":1}}");
        cluster.settle(db);
        assertThat(terminating()).containsExactly("db-2");
        cluster.stopped(cluster.pod("db-2"));
        cluster.settle(db);
        assertThat(terminating()).containsExactly("db-1");
        cluster.stopped(cluster.pod("db-1"));
        cluster.settle(db);
        assertThat(names()).containsExactly("db-0");
    }

    @Test
    void replacesAPodOnlyWhenItIsGone() {
        ResourceKey db = running(DB);
        String uid = cluster.pod("db-1").header().uid();
        cluster.delete(cluster.pod("db-1").key());
        cluster.settle(db);
        assertThat(cluster.pod("db-1").header().uid()).isEqualTo(uid);
        cluster.stopped(cluster.pod("db-1"));
        cluster.settle(db);
        assertThat(cluster.pod("db-1").header().uid()).isNotEqualTo(uid);
    }

    @Test
    void parallelSetsStartAndStopAtOnce() {
        ResourceKey db = start(
                DB.replace("replicas: 3", "replicas: 3\n  podManagementPolicy: Parallel\n  ordinals: {start: 5}"));
        assertThat(names()).containsExactly("db-5", "db-6", "db-7");
        runAll(db);
        cluster.patch(db, "{\"spec\":{\"replicas\":1}}");
        cluster.settle(db);
        assertThat(terminating()).containsExactly("db-6", "db-7");
    }

    @Test
    void updatesFromTheTopToThePartition() {
        ResourceKey db = running(DB);
        cluster.patch(db, "{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":{\"partition\":1}}}}");
        image(db, "test/main:2");
        for (String next : List.of("db-2", "db-1")) {
            assertThat(terminating()).containsExactly(next);
            cluster.stopped(cluster.pod(next));
            cluster.settle(db);
            assertThat(image(next)).isEqualTo("test/main:2");
            assertThat(terminating()).as("waits for %s", next).isEmpty();
            runAll(db);
        }
        assertThat(terminating()).isEmpty();
        assertThat(image("db-0")).isEqualTo("test/main:1");
        JsonNode status = cluster.status(db);
        assertThat(status.path("updatedReplicas").asInt()).isEqualTo(2);
        assertThat(status.path("currentReplicas").asInt()).isEqualTo(1);
        assertThat(status.path("currentRevision")).isNotEqualTo(status.path("updateRevision"));

        cluster.delete(cluster.pod("db-0").key());
        cluster.stopped(cluster.pod("db-0"));
        cluster.settle(db);
        assertThat(image("db-0")).as("below the partition").isEqualTo("test/main:1");

        cluster.patch(db, "{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":{\"partition\":0}}}}");
        runAll(db);
        assertThat(terminating()).containsExactly("db-0");
        cluster.stopped(cluster.pod("db-0"));
        cluster.settle(db);
        runAll(db);
        assertThat(cluster.status(db).path("currentRevision"))
                .isEqualTo(cluster.status(db).path("updateRevision"));
    }

    @Test
    void updatesOnDeletionOnlyIfAskedTo() {
        ResourceKey db = running(DB.replace("replicas: 3", "replicas: 3\n  updateStrategy: {type: OnDelete}"));
        image(db, "test/main:2");
        assertThat(terminating()).isEmpty();
        cluster.delete(cluster.pod("db-1").key());
        cluster.stopped(cluster.pod("db-1"));
        cluster.settle(db);
        assertThat(image("db-1")).isEqualTo("test/main:2");
    }

    @Test
    void anUpdateOnDeletionEndsWhenAllPodsAreReplaced() {
        ResourceKey db = running(DB.replace("replicas: 3", "replicas: 3\n  updateStrategy: {type: OnDelete}"));
        image(db, "test/main:2");
        JsonNode update = cluster.status(db).path("updateRevision");
        for (String name : List.of("db-0", "db-1", "db-2")) {
            assertThat(cluster.status(db).path("currentRevision")).isNotEqualTo(update);
            cluster.delete(cluster.pod(name).key());
            cluster.stopped(cluster.pod(name));
            cluster.settle(db);
            runAll(db);
        }
        assertThat(cluster.status(db).path("currentRevision")).isEqualTo(update);
    }

    @Test
    void replacesFinishedPods() {
        ResourceKey db = running(DB);
        cluster.finish(cluster.pod("db-0"), "Failed");
        cluster.settle(db);
        assertThat(cluster.pod("db-0").tree().at("/status/phase").asText()).isEqualTo("Pending");
    }

    @Test
    void replacesPodsThatFailAgainMoreAndMoreSlowly() {
        ResourceKey db = running(DB);
        assertThat(phaseAfterFailure(db)).as("replaced at once").isEqualTo("Pending");
        assertThat(phaseAfterFailure(db)).isEqualTo("Failed");
        cluster.clock.advance(Duration.ofSeconds(1));
        cluster.settle(db);
        assertThat(phase()).isEqualTo("Pending");
    }

    private String phaseAfterFailure(ResourceKey db) {
        cluster.finish(cluster.pod("db-0"), "Failed");
        cluster.settle(db);
        return phase();
    }

    private String phase() {
        return cluster.pod("db-0").tree().at("/status/phase").asText();
    }

    @Test
    void createsClaimsThatOutliveTheirPods() {
        ResourceKey db = running(WITH_CLAIMS);
        assertThat(claims()).containsExactly("data-db-0", "data-db-1", "data-db-2");
        assertThat(claim("data-db-0").header().labels()).containsEntry("app", "db");
        assertThat(claim("data-db-0").header().owners()).isEmpty();
        assertThat(cluster.pod("db-0")
                        .tree()
                        .at("/spec/volumes/0/persistentVolumeClaim/claimName")
                        .asText())
                .isEqualTo("data-db-0");
        cluster.patch(db, "{\"spec\":{\"replicas\":2}}");
        cluster.settle(db);
        cluster.stopped(cluster.pod("db-2"));
        cluster.settle(db);
        assertThat(claims()).hasSize(3);
    }

    @Test
    void givesClaimsTheOwnersWithWhichTheyAreDeleted() {
        ResourceKey db = running(WITH_CLAIMS);
        cluster.patch(
                db,
                "{\"spec\":{\"persistentVolumeClaimRetentionPolicy\":{\"whenDeleted\":\"Delete\",\"whenScaled\":\"Delete\"}}}");
        cluster.settle(db);
        assertThat(owner("data-db-2")).isEqualTo("StatefulSet/db");
        cluster.patch(db, "{\"spec\":{\"replicas\":2}}");
        cluster.settle(db);
        assertThat(owner("data-db-2")).isEqualTo("Pod/db-2");
        assertThat(terminating()).containsExactly("db-2");
        cluster.stopped(cluster.pod("db-2"));
        cluster.patch(db, "{\"spec\":{\"replicas\":3}}");
        cluster.settle(db);
        assertThat(names()).as("the old claim must go first").containsExactly("db-0", "db-1");
        cluster.cluster.remove(claim("data-db-2").key());
        cluster.settle(db);
        assertThat(names()).containsExactly("db-0", "db-1", "db-2");
        assertThat(owner("data-db-2")).isEqualTo("StatefulSet/db");
    }

    @Test
    void becomesTheControllerOfAClaimAfterItsOtherOwners() {
        ResourceKey db = running(WITH_CLAIMS);
        cluster.cluster.edit(
                claim("data-db-0").key(),
                claim -> claim.withArray("/metadata/ownerReferences")
                        .addObject()
                        .put("apiVersion", "v1")
                        .put("kind", "ConfigMap")
                        .put("name", "other")
                        .put("uid", "1"));
        cluster.patch(db, "{\"spec\":{\"persistentVolumeClaimRetentionPolicy\":{\"whenDeleted\":\"Delete\"}}}");
        cluster.settle(db);
        assertThat(owner("data-db-0")).isEqualTo("ConfigMap/otherStatefulSet/db");

        cluster.cluster.edit(
                claim("data-db-1").key(),
                claim -> claim.withObject("/metadata/ownerReferences/0").put("controller", false));
        cluster.settle(db);
        assertThat(claim("data-db-1").header().owners().getFirst().controller()).isTrue();
    }

    @Test
    void adoptsOnlyPodsWithItsNames() {
        cluster.create("{apiVersion: v1, kind: Pod, metadata: {name: db-1, namespace: default, labels: {app: db}},"
                + " spec: {containers: [{name: main, image: i}]}}");
        cluster.create("{apiVersion: v1, kind: Pod, metadata: {name: db-x, namespace: default, labels: {app: db}},"
                + " spec: {containers: [{name: main, image: i}]}}");
        start(DB);
        assertThat(cluster.pod("db-1").header().owners()).hasSize(1);
        assertThat(cluster.pod("db-x").header().owners()).isEmpty();
    }

    private String owner(String claim) {
        return claim(claim).header().owners().stream()
                .map(owner -> owner.kind() + '/' + owner.name())
                .reduce("", String::concat);
    }

    private StoredObject claim(String name) {
        return cluster.cluster.existing(new ResourceKey("persistentvolumeclaims", "default", name));
    }

    private List<String> claims() {
        return cluster.cluster.committed("persistentvolumeclaims").stream()
                .map(claim -> claim.key().name())
                .toList();
    }

    private ResourceKey start(String yaml) {
        ResourceKey key = cluster.create(yaml);
        cluster.settle(key);
        return key;
    }

    private ResourceKey running(String yaml) {
        ResourceKey key = start(yaml);
        for (int i = 0; i < 3; i++) {
            runAll(key);
        }
        return key;
    }

    private void image(ResourceKey set, String image) {
        cluster.patch(
                set,
                "{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"main\",\"image\":\"" + image
                        + "\"}]}}}}");
        cluster.settle(set);
    }

    private String image(String pod) {
        return cluster.pod(pod).tree().at("/spec/containers/0/image").asText();
    }

    /** Binds all pods and makes them ready. */
    private void runAll(ResourceKey set) {
        for (StoredObject pod : cluster.pods()) {
            if (!pod.header().terminating()) {
                cluster.bind(pod, "n1");
                cluster.ready(pod, true);
            }
        }
        cluster.settle(set);
    }

    private List<String> names() {
        return cluster.pods().stream().map(pod -> pod.key().name()).toList();
    }

    private List<String> terminating() {
        return cluster.pods().stream()
                .filter(pod -> pod.header().terminating())
                .map(pod -> pod.key().name())
                .toList();
    }
}
