package dev.troupe.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.measure.Latencies;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Power failures of one node after the other, every second one of the journal's leader. It measures from the moment at which
 * the node is disconnected until every object takes a write, until its Node shows NotReady, and until a Deployment has all its
 * pods on the other nodes, Ready. The exit code is 1 if a write or an event is lost.
 */
@Command(name = "kill", description = "Simulates a power failure of one node after the other.")
final class KillBenchmark implements Callable<Integer> {
    private static final int REPLICAS = 6;

    /** Enough for most of the 64 shards. */
    private static final int OBJECTS = 128;

    /** Until then a write might still reach the failing node. */
    private static final int DISCONNECT_MILLIS = 300;

    private static final int POLL_INTERVAL_MILLIS = 50;
    private static final Duration ANSWER = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/bench/deployments";

    @Mixin
    private BenchmarkOptions target = new BenchmarkOptions();

    @Option(names = "--nodes", defaultValue = "3", description = "The number of nodes of the cluster.")
    private int nodes;

    @Option(
            names = "--rest",
            defaultValue = "10",
            description = "Seconds before each failure, in which shards move back.")
    private int restSeconds;

    private final Latencies written = new Latencies();
    private final Latencies notReady = new Latencies();
    private final Latencies replaced = new Latencies();

    @Override
    public Integer call() throws Exception {
        int runs = target.count(20);
        try (BenchCluster cluster = target.open(nodes)) {
            cluster.loadImage();
            ApiClient client = cluster.client();
            client.ensure("/api/v1/namespaces", Objects.namespace());
            client.ensure(DEPLOYMENTS, Objects.deployment("web", REPLICAS, BenchCluster.IMAGE));
            for (int i = 0; i < OBJECTS; i++) {
                client.ensure(Objects.MAPS, Objects.map("probe-" + i));
            }
            WritesAcrossFailure.Tally tally = WritesAcrossFailure.Tally.NOTHING;
            for (int run = 0; run < runs; run++) {
                String next = cluster.nodeNames().get(run % nodes);
                tally = tally.plus(kill(cluster, run % 2 == 0 ? cluster.leader().orElse(next) : next));
            }
            System.out.println("kill nodes=" + nodes + " runs=" + runs + ' ' + tally.line() + ' '
                    + written.line("killToEveryWrite") + ' ' + notReady.line("killToNotReady") + ' '
                    + replaced.line("killToReplaced"));
            return tally.isClean() ? 0 : 1;
        }
    }

    private WritesAcrossFailure.Tally kill(BenchCluster cluster, String victim) throws Exception {
        List<String> names = cluster.nodeNames();
        // The API's shared address may be on the failed node.
        ApiClient survivor = cluster.client(names.get((names.indexOf(victim) + 1) % nodes));
        spreadPods(survivor, victim);
        writeAll(survivor); // opens the connections
        WritesAcrossFailure.Tally tally;
        try (WritesAcrossFailure writes = new WritesAcrossFailure(survivor, cluster.client(victim), ANSWER);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            TimeUnit.SECONDS.sleep(1);
            long begin = System.nanoTime();
            Future<?> killed = threads.submit(() -> cluster.kill(victim));
            Future<Long> all = threads.submit(() -> {
                TimeUnit.MILLISECONDS.sleep(DISCONNECT_MILLIS);
                writeAll(survivor);
                return System.nanoTime() - begin;
            });
            ApiClient polling = survivor.withTimeout(ANSWER);
            await(
                    polling,
                    "/api/v1/nodes?fieldSelector=metadata.name%3D" + victim,
                    list -> !isReady(list.at("/items/0")));
            notReady.add(System.nanoTime() - begin);
            await(polling, Objects.PODS, pods -> readyElsewhere(pods, victim) == REPLICAS);
            long pods = System.nanoTime() - begin;
            replaced.add(pods);
            written.add(all.get());
            System.err.printf(
                    "bench: %s: writes after %d ms, pods after %d ms%n",
                    victim, all.get() / 1_000_000, pods / 1_000_000);
            killed.get();
            tally = writes.finish();
        }
        cluster.start(victim);
        return tally;
    }

    /** A node that has come back has no pods. It is killed only when it has its part again, and its shards. */
    private void spreadPods(ApiClient client, String victim)
            throws IOException, InterruptedException, TimeoutException {
        await(
                client,
                "/api/v1/nodes/" + victim,
                node -> isReady(node) && node.at("/spec/taints").isEmpty());
        client.patch(DEPLOYMENTS + "/web", "{\"spec\":{\"replicas\":0}}");
        await(client, Objects.PODS, pods -> pods.path("items").isEmpty());
        client.patch(DEPLOYMENTS + "/web", "{\"spec\":{\"replicas\":" + REPLICAS + "}}");
        await(client, Objects.PODS, pods -> readyElsewhere(pods, "") == REPLICAS);
        if (readyElsewhere(Json.read(client.get(Objects.PODS)), victim) == REPLICAS) {
            throw new IllegalStateException("no pod runs on " + victim);
        }
        TimeUnit.SECONDS.sleep(restSeconds);
    }

    /** Returns when each of the objects has taken a write. */
    private static void writeAll(ApiClient client) throws InterruptedException, ExecutionException {
        String patch = "{\"data\":{\"at\":\"" + System.nanoTime() + "\"}}";
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<String>> writes = IntStream.range(0, OBJECTS)
                    .mapToObj(i -> threads.submit(() -> patch(client, Objects.MAPS + "/probe-" + i, patch)))
                    .toList();
            for (Future<String> write : writes) {
                write.get();
            }
        }
    }

    private static String patch(ApiClient client, String path, String patch) throws InterruptedException, IOException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                return client.patch(path, patch);
            } catch (IOException e) {
                if (System.nanoTime() > end) {
                    throw e;
                }
                TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MILLIS);
            }
        }
    }

    private static void await(ApiClient client, String path, Predicate<JsonNode> reached)
            throws InterruptedException, TimeoutException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (System.nanoTime() < end) {
            try {
                if (reached.test(Json.read(client.get(path)))) {
                    return;
                }
            } catch (IOException unanswered) {
                // It cannot answer for an object whose entity is lost, until that has moved.
            }
            TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MILLIS);
        }
        throw new TimeoutException("waited two minutes at " + path);
    }

    /** How many of the pods are not terminating, are Ready, and run on another node than this. */
    private static int readyElsewhere(JsonNode pods, String node) {
        int count = 0;
        for (JsonNode pod : pods.path("items")) {
            boolean counts = pod.at("/metadata/deletionTimestamp").isMissingNode()
                    && !pod.at("/spec/nodeName").asText().equals(node)
                    && isReady(pod);
            count += counts ? 1 : 0;
        }
        return count;
    }

    private static boolean isReady(JsonNode object) {
        return Conditions.isTrue(object, "Ready");
    }
}
