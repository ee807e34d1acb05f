package dev.troupe.multijvm.failure;

import static dev.troupe.multijvm.SeveralNodes.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.view.NodeView;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.CommandLineOfTroupe;
import dev.troupe.multijvm.Kubectl;
import dev.troupe.multijvm.OwnCluster;
import dev.troupe.protocol.node.ClusterVersion;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** A cluster of a release that may not run beside this build is stopped, and starts with this build, whole. */
@OwnCluster
@Tag("long")
@Tag("older-release")
@Isolated("a node that starves is removed from its cluster, as if it had failed")
class ITUpgradeOfStoppedCluster {
    private static final String WORKLOADS = """
            apiVersion: v1
            kind: Secret
            metadata: {name: login}
            stringData: {password: swordfish}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              replicas: 3
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec:
                  terminationGracePeriodSeconds: 1
                  containers: [{name: c, image: busybox:1.37, command: [sleep, "3600"], envFrom: [{secretRef: {name: login}}]}]
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db}
            spec:
              serviceName: db
              selector: {matchLabels: {app: db}}
              template:
                metadata: {labels: {app: db}}
                spec:
                  terminationGracePeriodSeconds: 1
                  containers: [{name: c, image: busybox:1.37, command: [sleep, "3600"], volumeMounts: [{name: data, mountPath: /data}]}]
              volumeClaimTemplates:
              - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}}
            """;

    private static final String IDENTITIES =
            "jsonpath={range .items[*]}{.kind} {.metadata.name} {.metadata.uid} {.spec.nodeName}{\"\\n\"}{end}";

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void keepsItsObjectsPodsAndVolumes() throws Exception {
        Path directory = ClusterUnderTest.newDirectory();
        CommandLineOfTroupe before =
                new CommandLineOfTroupe(Path.of("target/older-release").toAbsolutePath(), directory);
        before.run("up", "--isolated", "--nodes", "3");
        try (ClusterUnderTest cluster =
                ClusterUnderTest.on(directory, 3, "embedded").started()) {
            Kubectl kubectl = Kubectl.of(cluster.kubeconfig());
            kubectl.apply(WORKLOADS);
            awaitRollouts(kubectl);
            String rows = kubectl.run(
                            "exec",
                            "db-0",
                            "--",
                            "sh",
                            "-c",
                            "head -c 10000000 /dev/urandom >/data/rows; sync /data/rows; md5sum /data/rows")
                    .strip();
            String objects = identities(kubectl);
            assertThat(nodes(kubectl)).hasSize(3).allMatch(ClusterVersion::isRetired);

            before.run("down");
            cluster.up();

            awaitTrue(
                    "all nodes are of this version, and take pods",
                    () -> nodes(kubectl).stream().allMatch(ITUpgradeOfStoppedCluster::isUpgraded));
            // The stored status says that the pods run, so only a command in them shows that they do.
            awaitOutput(kubectl, rows, "exec", "db-0", "--", "md5sum", "/data/rows");
            for (JsonNode pod : kubectl.json("get", "pods", "-l", "app=web").path("items")) {
                awaitOutput(
                        kubectl,
                        "swordfish",
                        "exec",
                        pod.at("/metadata/name").asText(),
                        "--",
                        "sh",
                        "-c",
                        "echo $password");
            }
            awaitRollouts(kubectl);
            assertThat(identities(kubectl)).isEqualTo(objects);

            kubectl.run("scale", "deployment/web", "statefulset/db", "--replicas=2");
            kubectl.run("wait", "statefulset/db", "--for=jsonpath={.status.readyReplicas}=2", "--timeout=150s");
        }
    }

    private static boolean isUpgraded(NodeView node) {
        return ClusterVersion.of(node).equals(ClusterVersion.CURRENT)
                && node.status().isReady()
                && node.spec().taints().stream().noneMatch(taint -> taint.key().startsWith("node.kubernetes.io/"));
    }

    private static List<NodeView> nodes(Kubectl kubectl) {
        return kubectl.json("get", "nodes")
                .path("items")
                .valueStream()
                .map(NodeView::of)
                .toList();
    }

    private static String identities(Kubectl kubectl) {
        return kubectl.run("get", "deployments,replicasets,statefulsets,pods,secrets,pvc,pv", "-o", IDENTITIES);
    }

    private static void awaitRollouts(Kubectl kubectl) {
        kubectl.run("rollout", "status", "deployment/web", "--timeout=150s");
        kubectl.run("rollout", "status", "statefulset/db", "--timeout=150s");
    }

    private static void awaitOutput(Kubectl kubectl, String expected, String... arguments) {
        awaitTrue(
                String.join(" ", arguments) + " prints " + expected,
                () -> kubectl.attempt("", arguments).out().strip().equals(expected));
    }
}
