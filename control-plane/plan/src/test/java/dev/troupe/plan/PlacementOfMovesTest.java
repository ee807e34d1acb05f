package dev.troupe.plan;

import static dev.troupe.plan.PlannedCluster.ADMIN;
import static dev.troupe.plan.PlannedCluster.deployment;
import static dev.troupe.plan.PlannedCluster.findings;
import static dev.troupe.plan.PlannedCluster.message;
import static dev.troupe.plan.PlannedCluster.ofNodes;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.node.ClusterVersion;
import dev.troupe.protocol.volume.operation.VolumeOperation;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves from the node a to b, which has 2 CPUs, with the real evictions, scheduler and controllers. */
class PlacementOfMovesTest {
    private static final String NEAR_WEB =
            "\n      affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution:"
                    + " [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}";

    private final PlannedCluster cluster = new PlannedCluster(/* nodes= */ 0);

    @BeforeEach
    void start() {
        addNode("a", 4);
        cluster.create("""
            apiVersion: storage.k8s.io/v1
            kind: StorageClass
            metadata: {name: local, annotations: {local.troupe.dev/move-on-drain: "true"}}
            provisioner: local.troupe.dev
            volumeBindingMode: WaitForFirstConsumer
            """ + claim("data"));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void addNode(String name, int cpus) {
        cluster.create("""
            apiVersion: v1
            kind: Node
            metadata: {name: %1$s, labels: {kubernetes.io/hostname: %1$s, pool: new}}
            status:
              allocatable: {cpu: "%2$s", memory: 8Gi, pods: "110"}
              nodeInfo: {kubeletVersion: v1.36.0+troupe}
              declaredFeatures: %3$s
              conditions: [{type: Ready, status: "True"}]
            """.formatted(name, cpus, ClusterVersion.NODE_FEATURES));
    }

    private static String claim(String name) {
        return """
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: %s, annotations: {volume.kubernetes.io/selected-node: a}}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: local}
            """.formatted(name);
    }

    private static String uses(String claim) {
        return "volumes: [{name: v, persistentVolumeClaim: {claimName: " + claim + "}}]";
    }

    private static String dbWith(String source) {
        return deployment("db", 1, "1", "", uses("data").replace("]", ", {name: more, " + source + "}]"));
    }

    private JsonNode drain(String objects) {
        cluster.create(objects);
        addNode("b", 2);
        return cluster.plan(ofNodes("drain", "a"), ADMIN);
    }

    @Test
    void twoNamespacesDoNotGetTheSameRoom() {
        String db = deployment("db", 1, "1500m", "", uses("data"));
        JsonNode report = drain("{apiVersion: v1, kind: Namespace, metadata: {name: other}}\n" + db
                + (claim("data") + db).replace("metadata: {name:", "metadata: {namespace: other, name:"));
        assertThat(findings(report)).containsOnlyOnce("volume-moves db", "no-node db");
        assertThat(message(report, "warning db")).contains("Insufficient cpu");
    }

    @Test
    void aStatelessPodOfTheSameDrainDoesNotTakeTheRoom() {
        JsonNode report = drain(deployment("db", 1, "1500m", "", uses("data"))
                + deployment("web", 1, "1500m", "", "nodeSelector: {pool: new}"));
        assertThat(findings(report)).containsExactlyInAnyOrder("volume-moves db", "no-node web", "unavailable web");
    }

    @Test
    void podsWithAffinityMoveInAnyOrderOfNames() {
        JsonNode report = drain(
                deployment("web", 1, "1", "", uses("data")) + deployment("jobs", 1, "1", "", uses("data") + NEAR_WEB));
        assertThat(findings(report)).containsExactlyInAnyOrder("volume-moves web", "volume-moves jobs");
    }

    @Test
    void aPodStaysIfAnotherNeedsItAndCannotFollow() {
        JsonNode report = drain(claim("queue")
                + deployment("web", 1, "1", "", uses("data"))
                + deployment("jobs", 1, "2", "", uses("queue") + NEAR_WEB));
        assertThat(findings(report)).noneMatch(finding -> finding.startsWith("volume-moves"));
        assertThat(message(report, "warning web")).contains("required affinity");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/srv/films", "/dev/ttyUSB0", "/system"})
    void aHostPathPreventsTheMove(String path) {
        assertThat(message(drain(dbWith("hostPath: {path: " + path + "}")), "warning db"))
                .contains("uses the hostPath " + path);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/etc/localtime", "/var/run/docker.sock", "/run/agent, type: Socket"})
    void socketsAndSystemFilesAreNoData(String path) {
        assertThat(findings(drain(dbWith("hostPath: {path: " + path + "}")))).containsExactly("volume-moves db");
    }

    @Test
    void aHostPathBehindAClaimPreventsTheMove() {
        JsonNode report = drain("""
            {apiVersion: v1, kind: PersistentVolume, metadata: {name: films},
             spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /films}}}
            ---
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: films},
             spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: films}}
            """ + dbWith("persistentVolumeClaim: {claimName: films}"));
        assertThat(message(report, "warning db")).contains("uses the hostPath /films");
    }

    @Test
    void aNodeNameInTheTemplatePreventsTheMove() {
        JsonNode report = drain(deployment("db", 1, "1", "", uses("data") + "\n      nodeName: a"));
        assertThat(message(report, "warning db")).contains("nodeName");
    }

    @ParameterizedTest
    @CsvSource({
        "Deployment, deployments.apps, ''",
        "StatefulSet, statefulsets.apps, ''",
        "StatefulSet, statefulsets.apps, 'updateStrategy: {type: OnDelete}'"
    })
    void aMoveOnRequestFollowsAChangedNodeSelector(String kind, String resource, String spec) {
        addNode("b", 2);
        cluster.create(
                deployment("db", 1, "1500m", spec, uses("data") + "\n      nodeSelector: {kubernetes.io/hostname: a}")
                        .replace("Deployment", kind));
        cluster.patch(cluster.list(Resources.PERSISTENT_VOLUMES).getFirst().key(), """
            {"metadata": {"annotations": {"local.troupe.dev/content": "created"}}}""");
        cluster.patch(new ResourceKey(resource, "shop", "db"), """
            {"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/hostname": "b"}}}}}""");
        cluster.create(
                "{apiVersion: troupe.dev/v1, kind: VolumeOperation, metadata: {name: m}, spec: {type: Move, claimName: data, nodeName: b}}");
        assertThat(new VolumeOperation(cluster.list(Resources.VOLUME_OPERATIONS).getFirst()).message())
                .contains("has moved from a to b");
        assertThat(cluster.list(Resources.PODS))
                .extracting(pod -> pod.header().nodeName())
                .containsExactly("b");
    }
}
