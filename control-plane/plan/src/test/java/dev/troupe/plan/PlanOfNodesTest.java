package dev.troupe.plan;

import static dev.troupe.plan.PlannedCluster.ADMIN;
import static dev.troupe.plan.PlannedCluster.deployment;
import static dev.troupe.plan.PlannedCluster.findings;
import static dev.troupe.plan.PlannedCluster.message;
import static dev.troupe.plan.PlannedCluster.ofNodes;
import static dev.troupe.plan.PlannedCluster.pods;
import static dev.troupe.plan.PlannedCluster.service;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Plans for drained and lost nodes. */
class PlanOfNodesTest {
    private static final String PINNED = "nodeSelector: {kubernetes.io/hostname: node-1}";

    private final PlannedCluster cluster = new PlannedCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    private static String budget(String app, int minAvailable) {
        return """
                ---
                apiVersion: policy/v1
                kind: PodDisruptionBudget
                metadata: {name: %1$s}
                spec: {minAvailable: %2$d, selector: {matchLabels: {app: %1$s}}}
                """.formatted(app, minAvailable);
    }

    @Test
    void aDrainMovesPodsAsFarAsBudgetsAllow() {
        cluster.create(deployment("web", 6, "1", "", "volumes: [{name: v, emptyDir: {}}]")
                + budget("web", 5)
                + service("web", "web"));
        cluster.create(deployment("pinned", 2, "1m", "", PINNED) + budget("pinned", 1) + """
                ---
                {apiVersion: v1, kind: Pod, metadata: {name: bare}, spec: {nodeName: node-1, containers: [{name: c, image: one}]}}
                """);
        JsonNode report = cluster.plan(ofNodes("drain", "node-1"), ADMIN);
        assertThat(pods(report))
                .containsExactly(
                        "bare restart=0 start=0 stop=1",
                        "pinned restart=0 start=0 stop=1",
                        "web restart=2 start=0 stop=0");
        assertThat(findings(report))
                .containsExactly(
                        "no-node pinned",
                        "unavailable pinned",
                        "drain-blocked pinned",
                        "not-replaced bare",
                        "data-lost web");
        assertThat(message(report, "drain-blocked pinned"))
                .isEqualTo("The disruption budget pinned needs 1 healthy pods and has 1 currently");
        assertThat(report.at("/workloads/2/startedOn").has("node-1")).isFalse();
    }

    @Test
    void aLossIgnoresBudgetsAndLeavesPinnedPodsWithoutANode() {
        cluster.create(deployment("web", 3, "1", "", "") + budget("web", 3) + service("web", "web"));
        cluster.create(deployment("pinned", 1, "1m", "", PINNED) + service("pinned", "pinned"));
        JsonNode report = cluster.plan(ofNodes("lose", "node-1"), ADMIN);
        assertThat(pods(report)).containsExactly("pinned restart=0 start=0 stop=1", "web restart=1 start=0 stop=0");
        assertThat(findings(report)).containsExactly("no-node pinned", "unavailable pinned", "no-endpoints pinned");
    }

    @Test
    void aLossNamesTheWorkloadsThatWaitForTheEviction() {
        cluster.create(deployment("writer", 3, "1m", "strategy: {type: Recreate}", ""));
        cluster.create(deployment("web", 3, "1m", "", ""));
        JsonNode report = cluster.plan(ofNodes("lose", "node-1"), ADMIN);
        assertThat(pods(report))
                .containsExactlyInAnyOrder("writer restart=1 start=0 stop=0", "web restart=1 start=0 stop=0");
        assertThat(findings(report)).containsExactly("replaced-late writer");
        assertThat(message(report, "replaced-late writer")).contains("the strategy Recreate", "troupe.dev/stop-after");
    }

    private static String volume(String name, String source, String nodes) {
        return """
                ---
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: %s}
                spec:
                  capacity: {storage: 1Gi}
                  accessModes: [ReadWriteOnce]
                  %s
                  nodeAffinity: {required: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [%s]}]}]}}
                """.formatted(name, source, nodes);
    }

    @Test
    void aLossNamesTheVolumesOnTheNodesDisk() {
        String local = "csi: {driver: local.troupe.dev, volumeHandle: h}";
        cluster.create("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: orders}
                """
                + volume("orders", local + "\n  claimRef: {namespace: shop, name: data}", "node-1")
                + volume("disk", "local: {path: /disk}", "node-1")
                + volume("share", "nfs: {server: files, path: /}", "node-1")
                + volume("elsewhere", local, "node-2"));
        JsonNode report = cluster.plan(ofNodes("lose", "node-1"), ADMIN);
        assertThat(findings(report)).containsExactlyInAnyOrder("volume-lost data", "volume-lost disk");
        assertThat(message(report, "volume-lost data"))
                .isEqualTo("the content of orders is only on the disk of node-1");
    }

    @Test
    void theLossOfTheOnlyControlNodeIsAProblem() {
        cluster.create("""
                apiVersion: v1
                kind: Node
                metadata: {name: control, labels: {node-role.kubernetes.io/control-plane: ""}}
                status: {nodeInfo: {kubeletVersion: troupe}, conditions: [{type: Ready, status: "True"}]}
                """);
        assertThat(findings(cluster.plan(ofNodes("lose", "control"), ADMIN)))
                .containsExactly("no-control-plane control");
    }
}
