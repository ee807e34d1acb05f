package dev.troupe.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.apicommands.access.Credentials;
import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.cluster.GeneratedHistory;
import dev.troupe.benchmarks.measure.Latencies;
import dev.troupe.benchmarks.measure.Load;
import dev.troupe.host.file.FileTrees;
import dev.troupe.host.process.Programs;
import dev.troupe.kubectl.KubectlProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Queries of the past at two lengths of the history, see {@link GeneratedHistory}. All times are in milliseconds. */
@Command(
        name = "past",
        description =
                "kubectl get pods in the past, blame and why, with a history and with one ten times as long; writes"
                        + " with and without queries beside them.")
final class PastBenchmark implements Callable<Integer> {
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/shop/deployments";
    private static final int GROWTH = 10;
    private static final int REPETITIONS = 5;
    private static final int RECENT_ROWS = 10_000;
    private static final int WRITERS = 4;
    private static final int QUERIES_AT_ONCE = 10;
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration POD_LIMIT = Duration.ofMinutes(2);
    private static final Duration INDEX_LIMIT = Duration.ofMinutes(15);
    private static final long SHORT_HISTORY = 300_000;
    private static final Pattern INDEXED = Pattern.compile("indexed the history up to revision (\\d+)");

    @Option(names = "--rows", defaultValue = "1000000", description = "The rows of the longer history.")
    private int rows;

    @Option(names = "--writes", defaultValue = "2000", description = "The writes of each measurement.")
    private int writes;

    @Override
    public Integer call() throws Exception {
        if (rows < GROWTH * RECENT_ROWS / 2) {
            throw new IllegalArgumentException("--rows must be at least " + GROWTH * RECENT_ROWS / 2);
        }
        try (BenchCluster cluster = BenchCluster.openSimulated()) {
            String pod = prepare(cluster.client());
            long middle = 0;
            for (int more : List.of(rows / GROWTH, rows - rows / GROWTH)) {
                String map = "busy-" + more;
                long before = head(cluster.client());
                GeneratedHistory.append(cluster, more, map);
                // Away from both ends of the generated rows, where fewer pods exist.
                middle = before + more / 2;
                measure(cluster, middle, before + more - Math.min(RECENT_ROWS, more / 4), pod, map);
            }
            measureWrites(cluster.client(), middle);
        }
        return 0;
    }

    /** Returns the name of a pod with real causes. */
    private static String prepare(ApiClient client) throws IOException, InterruptedException {
        client.ensure("/api/v1/namespaces", Objects.namespace());
        client.ensure("/api/v1/namespaces", Objects.namespace().replace(Objects.NAMESPACE, "shop"));
        client.create(DEPLOYMENTS, Objects.deployment("web", 1, "none"));
        client.patch(DEPLOYMENTS + "/web", "{\"spec\":{\"replicas\":3}}");
        long begin = System.nanoTime();
        while (System.nanoTime() - begin < POD_LIMIT.toNanos()) {
            JsonNode pods = Json.read(client.get("/api/v1/namespaces/shop/pods"));
            if (!pods.path("items").isEmpty()) {
                return pods.at("/items/0/metadata/name").asText();
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        throw new IOException("the Deployment has no pod");
    }

    private static long head(ApiClient client) throws IOException, InterruptedException {
        return Json.read(client.get("/troupe/extent")).path("head").asLong();
    }

    private static void measure(BenchCluster cluster, long middle, long recent, String pod, String map)
            throws Exception {
        ApiClient client = cluster.client();
        String line = "past rows=" + head(client) + ' ';
        // The node has just started. This runs its code once, and reads nothing of the measured namespaces.
        kubectl(cluster, recent, "team-6");
        System.out.println(line + "indexed.s=" + awaitIndex(cluster, middle));
        for (String namespace : List.of("shop", "jobs")) {
            for (long revision : List.of(recent, middle)) {
                long[] pods = {0};
                String list = "/troupe/at/" + revision + "/api/v1/namespaces/" + namespace + "/pods";
                String times = times("kubectl", _ -> pods[0] = kubectl(cluster, revision, namespace))
                        + ' '
                        + Load.run(REPETITIONS, 1, _ -> client.read(list))
                                .demand()
                                .latencies()
                                .line("list");
                System.out.println(line + "namespace=" + namespace + " moment="
                        + (revision == middle ? "middle" : "recent") + " pods=" + pods[0] + ' ' + times);
            }
        }
        String object = "?namespace=shop&object=";
        System.out.println(line
                + times("blame", _ -> client.read("/troupe/blame" + object + "deploy/web"))
                + ' '
                + times("blameBusy", _ -> client.read("/troupe/blame" + object + "cm/" + map))
                + ' '
                + times("why", _ -> client.read("/troupe/why" + object + "pod/" + pod)));
    }

    /** Returns the seconds until the node has read its history. A short one is read by the first query, without a word. */
    private static long awaitIndex(BenchCluster cluster, long revision) throws IOException {
        long begin = System.nanoTime();
        while (revision > SHORT_HISTORY
                && INDEXED.matcher(Files.readString(cluster.data().resolve("node.log")))
                        .results()
                        .noneMatch(line -> Long.parseLong(line.group(1)) > revision)) {
            if (System.nanoTime() - begin > INDEX_LIMIT.toNanos()) {
                throw new IOException("the node has not indexed its history");
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        return Duration.ofNanos(System.nanoTime() - begin).toSeconds();
    }

    /** The time of the first run, and the median of some more. */
    private static String times(String name, Load.Operation operation) throws InterruptedException {
        Load.Result first = Load.run(1, 1, operation);
        if (!first.failures().isEmpty()) {
            return first.line(name);
        }
        Latencies later = Load.run(REPETITIONS, 1, operation).demand().latencies();
        return String.format(
                Locale.ROOT,
                "%1$s.first=%2$.0f %1$s.p50=%3$.0f",
                name,
                first.latencies().percentileMillis(1),
                later.percentileMillis(0.5));
    }

    /** Returns the number of pods. As under {@code troupe at}, kubectl has no cache. */
    private static long kubectl(BenchCluster cluster, long revision, String namespace)
            throws IOException, InterruptedException {
        String server = Credentials.read(cluster.kubeconfig()).server() + "/troupe/at/" + revision;
        Path cache = Files.createTempDirectory(cluster.kubeconfig().getParent(), "cache");
        Process process = Programs.local(
                        KubectlProgram.find().toString(),
                        "--kubeconfig=" + cluster.kubeconfig(),
                        "--server=" + server,
                        "--cache-dir=" + cache,
                        "get",
                        "pods",
                        "--no-headers",
                        "--namespace=" + namespace)
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int code = process.waitFor();
        FileTrees.delete(cache);
        if (code != 0 || !output.contains("Running")) {
            throw new IOException("kubectl: " + output);
        }
        return output.lines().count();
    }

    private void measureWrites(ApiClient client, long revision) throws Exception {
        write(client); // warms the JVM up
        System.out.println("past queries=0 " + write(client).line("writes"));
        for (int callers : List.of(1, QUERIES_AT_ONCE)) {
            AtomicBoolean done = new AtomicBoolean();
            Latencies queries = new Latencies();
            FutureTask<Load.Result> readers = new FutureTask<>(() -> Load.run(callers, callers, _ -> {
                while (!done.get()) {
                    long begin = System.nanoTime();
                    client.read("/troupe/at/" + revision + "/api/v1/namespaces/shop/pods");
                    queries.add(System.nanoTime() - begin);
                }
            }));
            Thread.startVirtualThread(readers);
            Load.Result written;
            try {
                written = write(client);
            } finally {
                done.set(true);
            }
            readers.get().demand();
            System.out.println("past queries=" + callers + ' ' + written.line("writes") + " lists=" + queries.count()
                    + ' ' + queries.line("list"));
        }
        System.out.println("past queries=0 " + write(client).line("writes"));
    }

    private Load.Result write(ApiClient client) throws InterruptedException {
        String prefix = Objects.prefix();
        return Load.run(writes, WRITERS, i -> client.create(Objects.MAPS, Objects.map(prefix + i)))
                .demand();
    }
}
