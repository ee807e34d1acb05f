package dev.troupe.multijvm.failure;

import static dev.troupe.multijvm.SeveralNodes.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.view.NodeView;
import dev.troupe.multijvm.Api;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.CommandLineOfTroupe;
import dev.troupe.multijvm.HttpLoad;
import dev.troupe.multijvm.Kubectl;
import dev.troupe.multijvm.OwnCluster;
import dev.troupe.multijvm.SeveralNodes;
import dev.troupe.protocol.node.ClusterVersion;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * An upgrade from the last release, and its rollback: one node after the other is stopped, and started with the other build.
 * Clients write, watch and use a Service meanwhile.
 */
@OwnCluster
@Tag("long")
@Tag("last-release")
@Isolated("a node that starves is removed from its cluster, as if it had failed")
class ITUpgrade {
    /** Less than the patience of client libraries. The load on the Service takes much of the processor. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final String PODS =
            "{range .items[*]}{.metadata.uid} {.status.containerStatuses[0].restartCount}{\"\\n\"}{end}";

    /** The checkout from which the upgrade starts. {@code ./troupe test} builds it for the tag of the class. */
    private static Path release() {
        return Path.of(System.getProperty("troupe.before", "target/last-release"));
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void replacesOneNodeAfterTheOtherAndGoesBack() throws Exception {
        Path directory = ClusterUnderTest.newDirectory();
        CommandLineOfTroupe before = new CommandLineOfTroupe(release().toAbsolutePath(), directory);
        System.out.println("upgrade from " + before.home());
        before.run("up", "--isolated", "--nodes", "3");
        try (ClusterUnderTest cluster =
                ClusterUnderTest.on(directory, 3, "embedded").started()) {
            Kubectl kubectl = Kubectl.of(cluster.kubeconfig());
            String url = HttpLoad.deployPages(kubectl, cluster.address("node-2"));
            RollingRestart upgrade = RollingRestart.of(cluster, Api.of(cluster.kubeconfig(), TIMEOUT));
            ClusterVersion former = versions(kubectl).getFirst();

            restartUnderLoad(upgrade, "upgrade", url, kubectl);
            assertThat(upgrade.nodes()).allMatch(node -> cluster.node(node).runsInstalledProgram());
            awaitVersion(kubectl, ClusterVersion.CURRENT);

            String rows = worksWithMixedVersions(cluster, before, kubectl);
            awaitVersion(kubectl, ClusterVersion.CURRENT);

            restartUnderLoad(upgrade.startingWith(before), "rollback", url, kubectl);
            assertThat(upgrade.nodes()).noneMatch(node -> cluster.node(node).runsInstalledProgram());
            awaitVersion(kubectl, former);
            awaitTrue(
                    "the volume has its rows",
                    () -> kubectl.attempt("", "exec", "db-0", "--", "md5sum", "/data/rows")
                            .out()
                            .strip()
                            .equals(rows.strip()));
            kubectl.run("scale", "deployment/pages", "--replicas=7");
            kubectl.run("rollout", "status", "deployment/pages", "--timeout=150s");
        }
    }

    private static void restartUnderLoad(RollingRestart restart, String name, String url, Kubectl kubectl)
            throws Exception {
        String pods = pages(kubectl);
        try (HttpLoad load = HttpLoad.start(url)) {
            restart.run(name, 1);
            load.endWithoutFailure(name);
        }
        assertThat(pages(kubectl)).isEqualTo(pods);
    }

    private static String pages(Kubectl kubectl) {
        return kubectl.run("get", "pods", "-l", "app=pages", "-o", "jsonpath=" + PODS);
    }

    private static List<ClusterVersion> versions(Kubectl kubectl) {
        return kubectl.json("get", "nodes")
                .path("items")
                .valueStream()
                .map(NodeView::of)
                .map(ClusterVersion::of)
                .toList();
    }

    private static void awaitVersion(Kubectl kubectl, ClusterVersion version) {
        awaitTrue("all nodes declare " + version, () -> versions(kubectl).equals(List.of(version, version, version)));
    }

    /** Takes one node back for a while, and returns the checksum of the volume that has moved meanwhile. */
    private static String worksWithMixedVersions(
            ClusterUnderTest cluster, CommandLineOfTroupe before, Kubectl kubectl) {
        CommandLineOfTroupe troupe = new CommandLineOfTroupe(cluster.directory());
        cluster.node("node-2").stop();
        before.run("node", "start", "node-2");
        awaitTrue("the former build serves again", () -> SeveralNodes.isReady(cluster.api(), "node-2"));
        assertThat(troupe.attempt("upgrade", "finish").err())
                .contains("the upgrade is not complete: these nodes do not run the installed version: node-2");
        kubectl.run("scale", "deployment/pages", "--replicas=6");
        kubectl.run("rollout", "status", "deployment/pages", "--timeout=150s");
        movesAVolumeBetweenVersions(kubectl, troupe);
        String rows = kubectl.run("exec", "db-0", "--", "md5sum", "/data/rows");
        cluster.node("node-2").stop();
        cluster.node("node-2").start();
        return rows;
    }

    private static void movesAVolumeBetweenVersions(Kubectl kubectl, CommandLineOfTroupe troupe) {
        kubectl.apply("""
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: db}
                spec:
                  selector: {matchLabels: {app: db}}
                  template:
                    metadata: {labels: {app: db}}
                    spec:
                      terminationGracePeriodSeconds: 1
                      containers: [{name: c, image: busybox:1.37, command: [sleep, "3600"], volumeMounts: [{name: data, mountPath: /data}]}]
                  volumeClaimTemplates:
                  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}}
                """);
        for (String node : List.of("node-1", "node-2", "node-3")) {
            kubectl.run("rollout", "status", "statefulset/db", "--timeout=150s");
            String sum = kubectl.run(
                    "exec", "db-0", "--", "sh", "-c", "head -c 10000000 /dev/urandom >>/data/rows; md5sum /data/rows");
            troupe.run("volume", "move", "pvc/data-db-0", "--to", node);
            kubectl.run("wait", "pod/db-0", "--for=condition=Ready", "--timeout=150s");
            assertThat(kubectl.run("exec", "db-0", "--", "md5sum", "/data/rows"))
                    .isEqualTo(sum);
        }
    }
}
