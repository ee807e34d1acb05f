package dev.troupe.benchmarks;

import dev.troupe.api.Json;
import dev.troupe.benchmarks.measure.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A cluster with three simulated workers, which gets Deployments with a history. The namespace {@code shop} keeps its size. */
final class FilledCluster implements AutoCloseable {
    private static final int REPLICAS = 10;
    private static final int LOG_LINES = 20;
    private static final String DEPLOYMENT = """
        ---
        {apiVersion: apps/v1, kind: Deployment, metadata: {name: %1$s, namespace: %2$s}, spec: {replicas: %3$d, selector: {matchLabels: {app: %1$s}},
         template: {metadata: {labels: {app: %1$s, kind: %5$s}}, spec: {containers: [{name: app, image: 'app:%4$d',
          readinessProbe: {tcpSocket: {port: 80}}, resources: {requests: {cpu: 1m, memory: 1Mi}}}]}}}}
        """;
    private static final String NAMESPACE = """
        ---
        {apiVersion: v1, kind: Namespace, metadata: {name: %1$s, annotations: {
          script.troupe.dev/good: "pods kind=good; %2$s",
          script.troupe.dev/bad: "pods kind=bad; %2$s; log timeout of the database; exit 1 after 1s"}}}
        """;

    /** Counts the Deployments that should not crash, and have rolled out an image completely. */
    private static final String ROLLED_OUT = """
        $kubectl get deploy -A --no-headers -o custom-columns=N:.metadata.name,I:.spec.template.spec.containers[0].image,\
        G:.metadata.generation,O:.status.observedGeneration,A:.status.replicas,U:.status.updatedReplicas,R:.status.readyReplicas |
          awk '$1 !~ /^crash/ && $3 == $4 && $5 == 10 && $6 == 10 && $7 == 10' | wc -l""";

    private final ClusterShell shell;
    private final Path directory;
    private final boolean spread;
    private int deployments;
    private int newestImage = 2;

    /** @param spread whether each further Deployment has a namespace of its own. Otherwise all are in {@code bulk} */
    FilledCluster(ClusterShell shell, Path directory, boolean spread) {
        this.shell = shell;
        this.directory = directory;
        this.spread = spread;
        shell.set("dir", directory);
        shell.set("KUBECONFIG", directory.resolve("kubeconfig"));
    }

    /** Starts the cluster, and returns the revision at which {@code shop} had its first version. */
    long start() throws IOException, InterruptedException {
        shell.run("""
            JAVA_TOOL_OPTIONS=-Dtroupe.node.max-pods=2000 $troupe up --isolated --runtime simulated --dir $dir --nodes 4 --control-nodes 1 \
              --node-cidr-mask-size 21
            $kubectl taint node node-1 node-role.kubernetes.io/control-plane:NoSchedule --overwrite""");
        apply(namespace("shop") + DEPLOYMENT.formatted("crash", "shop", 1, 1, "bad") + web(1));
        awaitRollouts();
        long first = head();
        apply(web(2));
        awaitRollouts();
        return first;
    }

    static String web(int image) {
        return DEPLOYMENT.formatted("web", "shop", REPLICAS, image, "good");
    }

    /** Creates the missing Deployments at once, and rolls them out once. Every fifth has a crashing one beside it. */
    void growTo(int count) throws IOException, InterruptedException {
        int first = deployments;
        deployments = count;
        StringBuilder others = new StringBuilder();
        for (int n = first; n < count; n++) {
            others.append(namespace(home(n)));
            others.append(n % 5 == 4 ? DEPLOYMENT.formatted("crash-" + n, home(n), 1, 1, "bad") : "");
        }
        apply(others + apps(first, 1));
        awaitRollouts();
        apply(apps(first, 2));
        awaitRollouts();
    }

    /** Begins a rollout of all Deployments but those of {@code shop}. */
    void beginRollout() throws IOException {
        apply(apps(0, ++newestImage));
    }

    void awaitRollouts() throws IOException, InterruptedException {
        Waiting.until("rollouts", deployments + 1, Duration.ofSeconds(2), this::rolledOut);
    }

    boolean isRollingOut() throws IOException {
        return rolledOut() <= deployments;
    }

    private long rolledOut() throws IOException {
        return Long.parseLong(shell.run(ROLLED_OUT));
    }

    long head() throws IOException {
        return Json.read(shell.run("$kubectl get --raw /troupe/extent"))
                .path("head")
                .asLong();
    }

    /** How often a node has stopped being Ready. */
    long lostNodes() throws IOException {
        return shell.run(
                        "$kubectl get events -A --no-headers --field-selector reason=NodeNotReady,involvedObject.kind=Node")
                .lines()
                .count();
    }

    private String home(int number) {
        return spread ? "team-" + number : "bulk";
    }

    private String apps(int first, int image) {
        return IntStream.range(first, deployments)
                .mapToObj(n -> DEPLOYMENT.formatted("app-" + n, home(n), REPLICAS, image, "good"))
                .collect(Collectors.joining());
    }

    private static String namespace(String name) {
        String lines = IntStream.range(0, LOG_LINES)
                .mapToObj(n -> "log request " + n + " has ended with status=200 after " + n + " ms")
                .collect(Collectors.joining("; "));
        return NAMESPACE.formatted(name, lines);
    }

    private void apply(String manifests) throws IOException {
        Files.writeString(directory.resolve("manifests.yaml"), manifests);
        shell.run("$kubectl apply --server-side -f $dir/manifests.yaml");
    }

    @Override
    public void close() throws IOException {
        shell.run("$troupe down --purge --dir $dir");
    }
}
