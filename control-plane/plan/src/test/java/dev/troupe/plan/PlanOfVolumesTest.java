package dev.troupe.plan;

import static dev.troupe.plan.PlannedCluster.ADMIN;
import static dev.troupe.plan.PlannedCluster.deployment;
import static dev.troupe.plan.PlannedCluster.findings;
import static dev.troupe.plan.PlannedCluster.message;
import static dev.troupe.plan.PlannedCluster.ofNodes;
import static dev.troupe.plan.PlannedCluster.pods;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.protocol.node.ClusterVersion;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A drain with the real evictions, scheduler and controllers. The cluster has the nodes a and b. */
class PlanOfVolumesTest {
    private final PlannedCluster cluster = new PlannedCluster(/* nodes= */ 0);

    @AfterEach
    void close() {
        cluster.close();
    }

    private JsonNode drain(boolean moves, String cpu) {
        for (String node : List.of("a", "b")) {
            cluster.create("""
                    apiVersion: v1
                    kind: Node
                    metadata: {name: %1$s, labels: {kubernetes.io/hostname: %1$s}}
                    status:
                      allocatable: {cpu: "%2$s", memory: 8Gi, pods: "110"}
                      nodeInfo: {kubeletVersion: v1.36.0+troupe}
                      declaredFeatures: %3$s
                      conditions: [{type: Ready, status: "True"}]
                    """.formatted(node, node.equals("a") ? "4" : "2", ClusterVersion.NODE_FEATURES));
        }
        cluster.create("""
                apiVersion: storage.k8s.io/v1
                kind: StorageClass
                metadata: {name: local, annotations: {local.troupe.dev/move-on-drain: "%s"}}
                provisioner: local.troupe.dev
                volumeBindingMode: WaitForFirstConsumer
                ---
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data, annotations: {volume.kubernetes.io/selected-node: a}}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: local}
                """.formatted(moves)
                + deployment("db", 1, cpu, "", "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]"));
        return cluster.plan(ofNodes("drain", "a"), ADMIN);
    }

    @Test
    void aDrainTakesTheVolumeAlong() {
        JsonNode report = drain(true, "1");
        assertThat(findings(report)).containsExactly("volume-moves db");
        assertThat(message(report, "volume-moves db")).endsWith("takes the volume of the claim data to b");
        assertThat(pods(report)).containsExactly("db restart=1 start=0 stop=0");
    }

    @Test
    void withoutTheAnnotationThePodWaitsForItsNode() {
        assertThat(findings(drain(false, "1"))).containsExactly("no-node db", "unavailable db");
    }

    @Test
    void withoutASuitableNodeThePodIsEvictedNevertheless() {
        JsonNode report = drain(true, "3");
        assertThat(findings(report)).containsExactly("no-node db", "unavailable db", "warning db");
        assertThat(message(report, "warning db")).contains("b cannot run db-", "Insufficient cpu");
    }
}
