package dev.troupe.multijvm.failure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.CommandLineOfTroupe;
import dev.troupe.multijvm.Kubectl;
import dev.troupe.multijvm.OwnCluster;
import dev.troupe.persistence.database.EmbeddedPostgres;
import dev.troupe.persistence.database.EmbeddedSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A control node and a worker with containers. All rows of some objects are damaged while the nodes' JVMs are stopped. */
@OwnCluster
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES) // each step has a limit of its own
class ITUnreadableObjects {
    private static final Duration WAIT = Duration.ofMinutes(2);
    private static final String DEPLOYMENT = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: %1$s}
            spec:
              selector: {matchLabels: {app: %1$s}}
              template:
                metadata: {labels: {app: %1$s}}
                spec:
                  nodeName: %2$s
                  terminationGracePeriodSeconds: 0
                  containers: [{name: c, image: "nginx:1.14.2", imagePullPolicy: Never, command: [sleep, "%3$d"]}]
            """;
    private static final String CLAIM = """
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: data}
            spec: {storageClassName: own, capacity: {storage: 1Mi}, accessModes: [ReadWriteOnce], hostPath: {path: /nowhere}}
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data}
            spec: {storageClassName: own, resources: {requests: {storage: 1Mi}}, accessModes: [ReadWriteOnce]}
            """;

    /** The argument of sleep, by which a pod's process is found. */
    private static final int ON_CONTROL_NODE = 162_001;

    private static final int ON_WORKER = 162_002;
    private static final int OF_OWNER = 162_003;
    private static final int OTHER = 162_004;

    private ClusterUnderTest cluster;
    private Kubectl kubectl;
    private CommandLineOfTroupe troupe;
    private List<String> pods;
    private List<Long> processes;

    @BeforeAll
    void damageRows() throws IOException, SQLException {
        cluster = ClusterUnderTest.withWorkers(ClusterUnderTest.newDirectory(), 2, 1)
                .started();
        kubectl = Kubectl.of(cluster.kubeconfig());
        troupe = new CommandLineOfTroupe(cluster.directory());
        kubectl.apply(CLAIM);
        kubectl.run("create", "secret", "generic", "word", "--from-literal=a=b");
        kubectl.run("create", "configmap", "intact");
        kubectl.run("create", "configmap", "broken");
        deploy("control", "node-1", ON_CONTROL_NODE);
        deploy("worker", "node-2", ON_WORKER);
        deploy("owner", "node-2", OF_OWNER);
        kubectl.run("wait", "pvc/data", "--for=jsonpath={.status.phase}=Bound");
        pods = List.of(podOf("control"), podOf("worker"));
        processes = processes();
        assertThat(processes).hasSize(3);

        cluster.node("node-2").crash();
        cluster.node("node-1").stop();
        cluster.node("node-1").stopDatabase();
        damage();
        cluster.up();
    }

    private void damage() throws IOException, SQLException {
        Path directory = ClusterDirectory.of(cluster.directory()).data("node-1").resolve("database");
        EmbeddedPostgres database = EmbeddedPostgres.start(new EmbeddedSettings(
                directory, Path.of("/var/lib/troupe/postgresql"), "troupe", 0, 24, 40, Duration.ofSeconds(60)));
        try (Connection connection = DriverManager.getConnection(
                database.address().jdbcUrl(),
                database.address().user(),
                database.address().password())) {
            String cut = "substring(event_payload FOR length(event_payload) - 9)";
            damage(connection, "pods/default/" + pods.getFirst(), cut);
            damage(connection, "pods/default/" + pods.getLast(), "''::bytea");
            damage(connection, "deployments.apps/default/owner", "'\\xff00fe'::bytea");
            damage(connection, "persistentvolumeclaims/default/data", "event_payload || 'x'::bytea");
            damage(connection, "secrets/default/word", cut);
            damage(connection, "configmaps/default/broken", cut);
        } finally {
            database.stop();
        }
    }

    private static void damage(Connection connection, String path, String payload) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(
                "UPDATE event_journal SET event_payload = " + payload + " WHERE persistence_id = ?")) {
            update.setString(1, path);
            assertThat(update.executeUpdate()).as(path).isPositive();
        }
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    @Order(1)
    void theRestIsServedAndStatusNamesTheObjects() {
        assertThat(troupe.run("status"))
                .contains(
                        "pods/" + pods.getFirst() + " in the namespace default is stored, but cannot be read",
                        "deployments.apps/owner in",
                        "secrets/word in");
        Kubectl.Result list = kubectl.attempt("", "get", "configmaps");
        assertThat(list.out()).contains("intact");
        assertThat(list.err()).contains("Warning: configmaps/broken in the namespace default");
        assertThat(kubectl.attempt("", "get", "configmap", "broken").err()).contains("StorageReadError");
        assertThat(kubectl.attempt("", "create", "configmap", "broken").err()).contains("cannot be read");
        deploy("other", "node-2", OTHER);
    }

    @Test
    @Order(2)
    void nothingIsDeletedOrReplaced() {
        for (String app : List.of("control", "worker")) {
            await().atMost(WAIT)
                    .untilAsserted(() -> assertThat(kubectl.run(
                                    "get", "replicasets", "-l", "app=" + app, "-o", "jsonpath={..conditions}"))
                            .contains("FailedCreate", "cannot be read"));
            assertThat(podOf(app)).isEmpty();
        }
        assertThat(podOf("owner")).isNotEmpty();
        assertThat(kubectl.run("get", "pv", "data", "-o", "jsonpath={.status.phase}"))
                .isEqualTo("Bound");
        assertThat(processes()).containsAll(processes);
    }

    @Test
    @Order(3)
    void anOperatorGetsNoListThatLacksAnObjectAndOnlyAnAdministratorDeletesIt() {
        String operator = "--as=system:serviceaccount:default:default";
        kubectl.run(
                "create",
                "rolebinding",
                "all",
                "--clusterrole=admin",
                "--serviceaccount=default:default",
                "--user=alice");
        await().atMost(WAIT)
                .until(() -> kubectl.attempt("", operator, "get", "services").exitCode() == 0);

        assertThat(kubectl.attempt("", operator, "get", "configmaps").err()).contains("StorageReadError");
        assertThat(kubectl.attempt("", "--as=alice", "delete", "configmap", "broken")
                        .err())
                .contains("Forbidden", "An administrator can delete it");
    }

    @Test
    @Order(4)
    void theHistoryRecordingsAndBackupsGoOn(@TempDir Path directory) throws IOException {
        assertThat(troupe.run("history", "-n", "default")).contains("intact");
        assertThat(troupe.run("history", "deployment/owner")).contains("unknown");
        troupe.run("why", "pod/" + podOf("owner"));
        assertThat(troupe.attempt("replay", "--verify").out()).contains("configmaps/default/broken", "cannot be read");
        assertThat(troupe.attempt("undo", "configmap/broken", "--yes").exitCode())
                .isNotZero();
        troupe.run("record", directory.resolve("run.recording").toString());
        Path backup = directory.resolve("cluster.backup");
        troupe.run("backup", backup.toString());

        Path restored = ClusterUnderTest.newDirectory();
        new CommandLineOfTroupe(restored).run("restore", backup.toString(), "--runtime", "simulated", "--isolated");
        new CommandLineOfTroupe(restored).run("down", "--purge");
        Files.deleteIfExists(restored);
    }

    @Test
    @Order(5)
    void afterTheDeletionControllersDoWhatTheyHaveWaitedFor() {
        kubectl.run(
                "delete",
                "pod/" + pods.getFirst(),
                "pod/" + pods.getLast(),
                "deployment/owner",
                "pvc/data",
                "secret/word",
                "configmap/broken");

        assertThat(troupe.run("status")).doesNotContain("cannot be read");
        kubectl.run("create", "configmap", "broken");
        await().atMost(WAIT).untilAsserted(() -> {
            assertThat(processes()).doesNotContainAnyElementsOf(processes).hasSize(2);
            assertThat(kubectl.run("get", "replicasets", "-l", "app=owner", "-o", "name"))
                    .isEmpty();
            assertThat(kubectl.run("get", "pv", "data", "-o", "jsonpath={.status.phase}"))
                    .isEqualTo("Released");
        });
    }

    private void deploy(String name, String node, int seconds) {
        kubectl.apply(DEPLOYMENT.formatted(name, node, seconds));
        kubectl.run("rollout", "status", "deployment/" + name, "--timeout=150s");
    }

    private String podOf(String app) {
        return kubectl.run("get", "pods", "-l", "app=" + app, "-o", "jsonpath={.items[*].metadata.name}");
    }

    private static List<Long> processes() {
        List<String> marks = List.of("sleep " + ON_CONTROL_NODE, "sleep " + ON_WORKER, "sleep " + OF_OWNER);
        return ProcessHandle.allProcesses()
                .filter(process -> marks.stream().anyMatch(commandLine(process)::startsWith))
                .map(ProcessHandle::pid)
                .toList();
    }

    private static String commandLine(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid(), "cmdline"))
                    .replace('\0', ' ');
        } catch (IOException ended) {
            return "";
        }
    }
}
