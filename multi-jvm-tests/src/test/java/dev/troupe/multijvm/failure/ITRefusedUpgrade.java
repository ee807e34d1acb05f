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
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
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
    private static final String WORKER = "node-4";
    private static final List<String> NODES = List.of("node-1", "node-2", "node-3", WORKER);

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void tellsTheWay() throws Exception {
        Path directory = ClusterUnderTest.newDirectory();
        CommandLineOfTroupe before =
                new CommandLineOfTroupe(Path.of("target/refused-release").toAbsolutePath(), directory);
        CommandLineOfTroupe troupe = new CommandLineOfTroupe(directory);
        before.run("up", "--isolated", "--nodes", "4", "--control-nodes", "3");
        try (ClusterUnderTest cluster =
                ClusterUnderTest.withWorkers(directory, 4, 3).started()) {
            Kubectl kubectl = Kubectl.of(cluster.kubeconfig());
            kubectl.run("create", "configmap", "kept", "--from-literal=word=before");

            String retired =
                    " nodes run " + OldestRelease.OLDER + ": " + String.join(", ", NODES) + ". " + OldestRelease.WAY;
            assertThat(troupe.attempt("status").out()).contains(retired);
            assertThat(troupe.run("upgrade", "plan"))
                    .contains(retired)
                    .contains("troupe down")
                    .doesNotContain("one node after the other");

            cluster.node("node-3").stop();
            assertThat(troupe.attempt("node", "start", "node-3").exitCode()).isNotZero();
            assertThat(log(cluster, "node-3")).contains(" runs " + OldestRelease.OLDER + ". " + OldestRelease.WAY);

            cluster.down();
            cluster.up();
            for (String node : NODES) {
                assertThat(cluster.node(node).runsInstalledProgram()).as(node).isTrue();
                awaitTrue(node + " is Ready with this version", () -> isUpgraded(kubectl, node));
            }
            assertThat(kubectl.run("get", "configmap", "kept", "-o", "jsonpath={.data.word}"))
                    .contains("before");

            refusesAnOldWorker(cluster, before, kubectl);
            cluster.node(WORKER).start();
            awaitTrue(WORKER + " is Ready with this version again", () -> isUpgraded(kubectl, WORKER));
        }
    }

    /** Leaves the worker switched off. */
    private static void refusesAnOldWorker(ClusterUnderTest cluster, CommandLineOfTroupe before, Kubectl kubectl)
            throws Exception {
        // An agent reports that it is Ready only if its Node does not say so.
        cluster.node(WORKER).kill();
        awaitTrue(WORKER + " is not Ready", () -> !isReady(kubectl, WORKER));
        int logged = log(cluster, WORKER).length();

        // The old command waits for minutes that its node becomes Ready, unless the node ends.
        try (ExecutorService background = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<CommandLineOfTroupe.Said> start = background.submit(() -> before.attempt("node", "start", WORKER));
            try {
                awaitTrue(
                        WORKER + " logs the way, or its start ends",
                        () -> start.isDone()
                                || log(cluster, WORKER).substring(logged).contains(OldestRelease.WAY));
                assertThat(log(cluster, WORKER).substring(logged))
                        .as(() -> "the log of " + WORKER + (start.isDone() ? " after " + start.resultNow() : ""))
                        .contains("this node runs " + OldestRelease.OLDER, OldestRelease.WAY);
                assertThat(isReady(kubectl, WORKER)).isFalse();
            } finally {
                cluster.node(WORKER).kill();
            }
            assertThat(start.get().exitCode()).isNotZero();
        }
    }

    private static String log(ClusterUnderTest cluster, String node) throws IOException {
        return Files.readString(cluster.directory().resolve(node).resolve("node.log"), StandardCharsets.ISO_8859_1);
    }

    private static boolean isReady(Kubectl kubectl, String name) {
        return NodeView.of(kubectl.json("get", "node", name)).status().isReady();
    }

    private static boolean isUpgraded(Kubectl kubectl, String name) {
        NodeView node = NodeView.of(kubectl.json("get", "node", name));
        return node.status().isReady() && ClusterVersion.of(node).equals(ClusterVersion.CURRENT);
    }
}
