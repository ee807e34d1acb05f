package dev.troupe.multijvm.failure;

import static dev.troupe.multijvm.SeveralNodes.TIMEOUT;
import static dev.troupe.multijvm.SeveralNodes.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Conditions;
import dev.troupe.multijvm.Api;
import dev.troupe.multijvm.ClusterExtension;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.Kubectl;
import dev.troupe.multijvm.OwnCluster;
import dev.troupe.multijvm.SeveralNodes;
import dev.troupe.multijvm.Watching;
import dev.troupe.multijvm.Writers;
import dev.troupe.protocol.pod.NodeLost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

/** A cluster of three nodes that are stopped, paused and killed during writes. */
@OwnCluster(OwnCluster.Shape.THREE_CONTROL_NODES)
@Order(2)
@ExtendWith(ClusterExtension.class)
@Isolated("a node that starves is removed from its cluster, as if it had failed")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ITNodeFailures {
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(3);

    /** How often all nodes are restarted, one after the other. */
    private static final int ROLLS = Integer.getInteger("troupe.rolls", 1);

    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final int REPLICAS = 6;
    private static final int REGISTERS = 20;

    private ClusterUnderTest cluster;
    private Api api;
    private Kubectl kubectl;
    private Path shared;

    @BeforeAll
    void start(ClusterUnderTest given) throws IOException {
        cluster = given;
        api = Api.of(cluster.kubeconfig(), SHORT_TIMEOUT);
        kubectl = Kubectl.of(cluster.kubeconfig());
        shared = Files.createDirectory(cluster.directory().resolve("shared"));
        kubectl.run(
                "create", "deployment", "web", "--image=nginx:1.14.2", "--replicas=" + REPLICAS, "--", "sleep", "3600");
        kubectl.run("rollout", "status", "deployment/web", "--timeout=150s");
    }

    @AfterAll
    void cleanUp() {
        kubectl.run("delete", "deployment/web", "replicaset/single", "--ignore-not-found", "--wait=false");
    }

    private boolean isReady(String node) {
        return SeveralNodes.isReady(api, node);
    }

    /** The running pods of the Deployment that count as replicas, by node. */
    private Map<String, Set<String>> running() {
        Map<String, Set<String>> byNode = new TreeMap<>();
        for (JsonNode pod :
                SeveralNodes.read(api, PODS + "?labelSelector=app%3Dweb").path("items")) {
            if (pod.at("/status/phase").asText().equals("Running")
                    && !Conditions.isTrue(pod, NodeLost.CONDITION)
                    && pod.at("/metadata/deletionTimestamp").isMissingNode()) {
                byNode.computeIfAbsent(pod.at("/spec/nodeName").asText(), node -> new TreeSet<>())
                        .add(pod.at("/metadata/uid").asText());
            }
        }
        return byNode;
    }

    private static int count(Map<String, Set<String>> byNode) {
        return byNode.values().stream().mapToInt(Set::size).sum();
    }

    private void awaitWhole() {
        for (String node : List.of("node-1", "node-2", "node-3")) {
            try {
                awaitTrue(node + " is Ready", () -> isReady(node));
            } catch (ConditionTimeoutException e) {
                throw new AssertionError(node + " is not Ready; the nodes' logs end with:" + cluster.endsOfLogs(), e);
            }
        }
        awaitTrue("all replicas run", () -> count(running()) == REPLICAS);
    }

    @Test
    @Order(1)
    void podsOfEveryNodeAreReachedThroughOneAddress() {
        assertThat(running().keySet()).containsExactly("node-1", "node-2", "node-3");
        for (JsonNode pod : kubectl.json("get", "pods", "-l", "app=web").path("items")) {
            String name = pod.at("/metadata/name").asText();
            assertThat(kubectl.run("exec", name, "--", "hostname")).isEqualTo(name + "\n");
        }
        assertThat(kubectl.run("get", "--raw", "/readyz?verbose")).endsWith("readyz check passed\n");
    }

    @Test
    @Order(2)
    void aShortPauseMovesNothing() throws Exception {
        Map<String, Set<String>> before = running();
        cluster.node("node-2").pause();
        new CountDownLatch(1).await(2, TimeUnit.SECONDS); // the length of the fault
        cluster.node("node-2").resume();
        awaitTrue("node-2 answers", () -> isReady("node-2"));
        assertThat(running()).isEqualTo(before);
    }

    @Test
    @Order(3)
    void theAddressAndThePodsOfAKilledNodeMove() throws IOException {
        String holder = holder();
        long from = SeveralNodes.revision(api, CONFIG_MAPS);
        Writers writers = Writers.start(api, CONFIG_MAPS, "moved");
        try (writers) {
            awaitTrue("writes", () -> writers.acknowledged().size() > 100);
            cluster.node(holder).kill();
            int before = writers.acknowledged().size();
            long began = System.nanoTime();
            awaitTrue("writes again", () -> writers.acknowledged().size() > before + 100);
            System.out.printf("killed address: writes again after %d ms%n", (System.nanoTime() - began) / 1_000_000);
        }
        awaitTrue(holder + " is NotReady", () -> !isReady(holder));
        awaitTrue("replacements run", () -> {
            Map<String, Set<String>> now = running();
            return !now.containsKey(holder) && count(now) == REPLICAS;
        });
        assertThat(SeveralNodes.read(api, "/api/v1/nodes/" + holder)
                        .at("/spec/taints")
                        .findValuesAsText("key"))
                .containsOnly("node.kubernetes.io/unreachable");
        assertThat(writers.stored()).containsAllEntriesOf(writers.acknowledged());
        try (Watching watching = Watching.open(api, CONFIG_MAPS + "?watch=true&resourceVersion=" + from)) {
            SeveralNodes.create(api, CONFIG_MAPS, "{\"metadata\":{\"name\":\"the-last\"}}");
            watching.await("ADDED", "the-last");
            List<Long> seen =
                    watching.events().stream().map(Watching.Event::revision).toList();
            assertThat(seen).isSorted().doesNotHaveDuplicates();
            assertThat(seen).containsAll(writers.acknowledged().values());
        }
        cluster.node(holder).start();
        awaitWhole();
        awaitTrue(
                "its former pods are gone",
                () -> api.get(PODS + "?labelSelector=app%3Dweb")
                                .json()
                                .path("items")
                                .size()
                        == REPLICAS);
    }

    /** The node that has the cluster's address. */
    private String holder() {
        for (String node : List.of("node-1", "node-2", "node-3")) {
            if (cluster.holdsSharedAddress(node)) {
                return node;
            }
        }
        throw new AssertionError("no node has the cluster's address");
    }

    /** Returns its node, which is not the one with the cluster's address. */
    private String startExclusivePod() {
        String holder = holder();
        kubectl.run("cordon", holder);
        kubectl.apply("""
            apiVersion: apps/v1
            kind: ReplicaSet
            metadata: {name: single}
            spec:
              selector: {matchLabels: {app: single}}
              template:
                metadata: {labels: {app: single}, annotations: {troupe.dev/exclusive: "true"}}
                spec:
                  terminationGracePeriodSeconds: 0
                  containers:
                  - name: c
                    image: busybox:1.37
                    imagePullPolicy: Never
                    command: [sh, -c, 'while true; do read up rest < /proc/uptime; echo "$up $HOSTNAME" >> /shared/beats; usleep 50000; done']
                    volumeMounts: [{name: shared, mountPath: /shared}]
                  volumes: [{name: shared, hostPath: {path: "%s"}}]
            """.formatted(shared));
        String node = awaitSingle();
        kubectl.run("uncordon", holder);
        return node;
    }

    private void assertThatItNeverRanTwice() throws IOException {
        awaitSingle();
        List<Run> runs = runs();
        assertThat(runs).hasSizeGreaterThan(1);
        for (int i = 1; i < runs.size(); i++) {
            assertThat(runs.get(i).first())
                    .as("%s began while %s ran", runs.get(i), runs.get(i - 1))
                    .isGreaterThanOrEqualTo(runs.get(i - 1).last());
        }
    }

    private String awaitSingle() {
        return SeveralNodes.awaitValue("the exclusive pod runs", this::single);
    }

    /** The node on which the exclusive pod runs and is ready; null if it does not. */
    private @Nullable String single() {
        for (JsonNode pod : api.get(PODS + "?labelSelector=app%3Dsingle").json().path("items")) {
            if (pod.at("/status/containerStatuses/0/ready").asBoolean()
                    && pod.at("/metadata/deletionTimestamp").isMissingNode()) {
                return pod.at("/spec/nodeName").asText();
            }
        }
        return null;
    }

    /** One pod's life, in seconds since the machine was started. */
    private record Run(String pod, double first, double last) {}

    /** By the order of their first beats; the file is one that all instances append to. */
    private List<Run> runs() throws IOException {
        Map<String, Run> runs = new TreeMap<>();
        for (String line : Files.readAllLines(shared.resolve("beats"))) {
            String[] words = line.split(" ");
            double at = Double.parseDouble(words[0]);
            runs.merge(
                    words[1],
                    new Run(words[1], at, at),
                    (known, beat) -> new Run(known.pod(), known.first(), beat.last()));
        }
        List<Run> ordered = new ArrayList<>(runs.values());
        ordered.sort(Comparator.comparingDouble(Run::first));
        return ordered;
    }

    @Test
    @Order(4)
    @Tag("long")
    @Timeout(value = 2, unit = TimeUnit.HOURS) // depends on the requested number of restarts; each step has a limit
    void aRollingRestartLosesNoWriteNoEventAndNoPod() throws Exception {
        Map<String, Set<String>> before = newPods();
        RollingRestart.of(cluster, api).run("rolling", ROLLS);
        awaitWhole();
        assertThat(running()).isEqualTo(before);
    }

    /** The former ones may still be replaced after the last fault. */
    private Map<String, Set<String>> newPods() {
        kubectl.run("scale", "deployment/web", "--replicas=0");
        awaitTrue("the pods are gone", () -> running().isEmpty());
        kubectl.run("scale", "deployment/web", "--replicas=" + REPLICAS);
        awaitWhole();
        return running();
    }

    /** A suspended JVM answers requests after it continues: with the state at that time, or not at all. */
    @Test
    @Order(5)
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void aJvmThatWakesAnswersNothingStaleAndItsExclusivePodHasNotRunTwice() throws Exception {
        String sleeper = startExclusivePod();
        Api patient = Api.of(cluster.kubeconfig(), TIMEOUT.dividedBy(9)).at(cluster.address(sleeper));
        List<String> paths = new ArrayList<>();
        for (int i = 0; i < REGISTERS; i++) {
            String name = "register-" + i;
            SeveralNodes.create(
                    api, CONFIG_MAPS, "{\"metadata\":{\"name\":\"" + name + "\"},\"data\":{\"value\":\"old\"}}");
            paths.add(CONFIG_MAPS + '/' + name);
        }
        for (String path : paths) {
            assertThat(value(patient.get(path))).as("while it is awake").isEqualTo("old");
        }
        List<CompletableFuture<String>> answers = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            cluster.node(sleeper).pause();
            List<CompletableFuture<Void>> writes = new ArrayList<>();
            for (String path : paths) {
                writes.add(CompletableFuture.runAsync(() -> writeNew(path), threads));
            }
            CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new)).join();
            awaitTrue("another pod runs", () -> runs().size() > 1);
            for (String path : paths) {
                answers.add(CompletableFuture.supplyAsync(() -> value(patient.get(path)), threads));
            }
            cluster.node(sleeper).resume();
        }
        List<String> told = new ArrayList<>();
        for (CompletableFuture<String> answer : answers) {
            told.add(answer.exceptionally(unanswered -> "unanswered").get());
        }
        System.out.println("asked while it stood still, answers " + told);
        assertThat(told).doesNotContain("old");
        awaitWhole();
        assertThatItNeverRanTwice();
    }

    private void writeNew(String path) {
        String patch = "{\"data\":{\"value\":\"new\"}}";
        awaitTrue(
                "the others write", () -> api.patch("merge-patch", path, patch).code() == 200);
    }

    /** The value of a register; the code of an error. */
    private static String value(Api.Answer answer) {
        return answer.code() == 200 ? answer.json().at("/data/value").asText() : "refused with " + answer.code();
    }
}
