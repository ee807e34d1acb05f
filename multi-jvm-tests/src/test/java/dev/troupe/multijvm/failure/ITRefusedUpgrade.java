package dev.troupe.multijvm.failure;

import static dev.troupe.multijvm.SeveralNodes.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.view.NodeView;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.CommandLineOfTroupe;
import dev.troupe.multijvm.Kubectl;
import dev.troupe.multijvm.OwnCluster;
import dev.troupe.protocol.node.ClusterVersion;
import dev.troupe.protocol.node.OldestRelease;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** This build does not run beside the release before the last one. It tells the way, and that way works. */
@OwnCluster
@Tag("long")
@Tag("refused-release")
@Isolated("a node that starves is removed from its cluster, as if it had failed")
class ITRefusedUpgrade {
    private static final List<String> NODES = List.of("node-1", "node-2", "node-3");

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void tellsTheWay() throws Exception {
        Path directory = ClusterUnderTest.newDirectory();
        CommandLineOfTroupe before =
                new CommandLineOfTroupe(Path.of("target/refused-release").toAbsolutePath(), directory);
        CommandLineOfTroupe troupe = new CommandLineOfTroupe(directory);
        before.run("up", "--isolated", "--nodes", "3");
        try (ClusterUnderTest cluster =
                ClusterUnderTest.on(directory, 3, "embedded").started()) {
            Kubectl kubectl = Kubectl.of(cluster.kubeconfig());
            kubectl.run("create", "configmap", "kept", "--from-literal=word=before");

            assertThat(troupe.run("upgrade", "plan"))
                    .contains(
                            "These nodes run " + OldestRelease.OLDER + ": node-1, node-2, node-3. " + OldestRelease.WAY)
                    .contains("troupe down")
                    .doesNotContain("one node after the other");

            cluster.node("node-3").stop();
            assertThat(troupe.attempt("node", "start", "node-3").exitCode()).isNotZero();
            assertThat(Files.readString(directory.resolve("node-3/node.log"), StandardCharsets.ISO_8859_1))
                    .contains(" runs " + OldestRelease.OLDER + ". " + OldestRelease.WAY);

            cluster.down();
            cluster.up();
            for (String node : NODES) {
                assertThat(cluster.node(node).runsInstalledProgram()).as(node).isTrue();
                awaitTrue(node + " is Ready with this version", () -> isUpgraded(kubectl, node));
            }
            assertThat(kubectl.run("get", "configmap", "kept", "-o", "jsonpath={.data.word}"))
                    .contains("before");
        }
    }

    private static boolean isUpgraded(Kubectl kubectl, String name) {
        NodeView node = NodeView.of(kubectl.json("get", "node", name));
        return node.status().isReady() && ClusterVersion.of(node).equals(ClusterVersion.CURRENT);
    }
}
