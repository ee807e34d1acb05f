package dev.troupe.multijvm.failure;

import static dev.troupe.multijvm.SeveralNodes.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.host.process.Subprocess;
import dev.troupe.multijvm.Api;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.CommandLineOfTroupe;
import dev.troupe.multijvm.Kubectl;
import dev.troupe.multijvm.OwnCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Version 0.5.0 has accepted objects that it cannot read. Its stopped clusters and their backups start with all objects. */
@OwnCluster
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ITUnreadableObjectsOfFormat7 {
    private static final Path DATA =
            Path.of("../cli/src/test/resources/format-7/unreadable").toAbsolutePath();
    private static final String WEB = "/apis/apps/v1/namespaces/default/deployments/web";
    private static final String SETTINGS = "/apis/example.com/v1/namespaces/default/settings";

    private static final String LONG_NAME = "\"name\":\"" + "V".repeat(60_000) + '"';
    private static final String DEEP_SPEC = "\"spec\":" + "{\"a\":".repeat(496) + '1' + "}".repeat(496);
    private static final String LONG_NUMBER = "\"a\":1.234567890" + "1234567890".repeat(98) + "123456E+1005}";

    @Test
    void oneNodeStarts() throws IOException {
        try (ClusterUnderTest cluster = ClusterUnderTest.simulated(unpack("one-node.tar.xz"), 1)) {
            cluster.up();
            assertHasAllObjects(cluster);
        }
    }

    @Test
    void itsBackupRestores() throws IOException {
        try (ClusterUnderTest cluster = ClusterUnderTest.simulated(ClusterUnderTest.newDirectory(), 1)) {
            String backup = DATA.resolve("one-node.backup").toString();
            new CommandLineOfTroupe(cluster.directory()).run("restore", backup, "--runtime", "simulated", "--isolated");
            cluster.up();
            assertHasAllObjects(cluster);
        }
    }

    /** The followers have exited at the entry of the Raft log that creates the Deployment. */
    @Test
    void threeNodesStart() throws IOException {
        try (ClusterUnderTest cluster = ClusterUnderTest.simulated(unpack("three-nodes.tar.xz"), 3)) {
            cluster.up();
            for (String address : cluster.nodeAddresses()) {
                awaitText(cluster.api().at(address), WEB, LONG_NAME);
            }
            assertWorks(cluster, List.of("before"));
        }
    }

    /** The id of a local cluster belongs to its directory. Its subnet stays, and is none that a new cluster gets. */
    private static Path unpack(String archive) throws IOException {
        ClusterDirectory directory = ClusterDirectory.of(ClusterUnderTest.newDirectory());
        Subprocess.output(
                "tar",
                "-xJf",
                DATA.resolve(archive).toString(),
                "-C",
                directory.root().toString());
        ObjectNode state = (ObjectNode) Json.read(Files.readAllBytes(directory.state()));
        Files.write(directory.state(), Json.write(state.put("id", directory.id())));
        return directory.root();
    }

    /** The answers are compared as text, so that the limits of a parser do not matter. */
    private static void assertHasAllObjects(ClusterUnderTest cluster) {
        awaitText(cluster.api(), WEB, LONG_NAME);
        awaitText(cluster.api(), SETTINGS + "/deep", DEEP_SPEC);
        awaitText(cluster.api(), SETTINGS + "/number", LONG_NUMBER);
        assertThat(cluster.api().get(SETTINGS).body()).contains(DEEP_SPEC, LONG_NUMBER);
        assertWorks(cluster, List.of("before", "after"));
    }

    /** @param names each is that of an ordinary ConfigMap, Secret and Deployment */
    private static void assertWorks(ClusterUnderTest cluster, List<String> names) {
        Kubectl kubectl = Kubectl.of(cluster.kubeconfig());
        for (String name : names) {
            assertThat(kubectl.run("get", "configmap", name, "-o", "jsonpath={.data.word}"))
                    .isEqualTo(name);
            assertThat(kubectl.run("get", "secret", name, "-o", "go-template={{.data.word | base64decode}}"))
                    .isEqualTo(name);
            kubectl.run("scale", "deployment", name, "--replicas=2");
            kubectl.run("wait", "deployment", name, "--for=jsonpath={.status.readyReplicas}=2", "--timeout=150s");
        }
        new CommandLineOfTroupe(cluster.directory()).run("replay", "--verify");
    }

    private static void awaitText(Api api, String path, String text) {
        awaitTrue(path + " is whole", () -> api.get(path).body().contains(text));
    }
}
