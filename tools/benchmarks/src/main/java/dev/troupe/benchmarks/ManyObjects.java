package dev.troupe.benchmarks;

import static dev.troupe.benchmarks.ScaleBenchmark.print;

import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.client.ClusterAccess;
import dev.troupe.benchmarks.client.Http2Client;
import dev.troupe.benchmarks.client.Watch;
import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.cluster.SimulatedNodes;
import dev.troupe.benchmarks.measure.LiveHeap;
import dev.troupe.benchmarks.measure.Load;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** A cluster with many nodes, pods and other objects. Only the nodes are simulated. */
final class ManyObjects {
    private static final int PODS_A_NODE = 20;
    private static final int MAPS_A_POD = 2;
    private static final int LISTS = 3;
    private static final long TIMEOUT_MILLIS = 3_600_000;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double BYTES_A_KIB = 1024;

    private ManyObjects() {}

    /** @param count of pods */
    static void measure(BenchCluster cluster, int count, int callers) throws Exception {
        ApiClient client = cluster.client();
        client.ensure("/api/v1/namespaces", Objects.namespace());
        String prefix = Objects.prefix();
        long empty = LiveHeap.bytes(cluster.pid());
        int maps = count * MAPS_A_POD;
        double created = Load.run(maps, callers, i -> client.create(Objects.MAPS, Objects.map(prefix + i)))
                .demand()
                .rate();
        print("scale maps=%d creates/s=%.0f", maps, created);
        long before = LiveHeap.bytes(cluster.pid());
        print("scale memoryOfAMap.KiB=%.1f", (before - empty) / BYTES_A_KIB / maps);
        int nodes = count / PODS_A_NODE;
        try (SimulatedNodes simulated = SimulatedNodes.open(client, Objects.PODS, nodes)) {
            print("scale nodes=%d pods=%d bound/s=%.0f", nodes, count, bound(client, prefix, count, callers));
            simulated.awaitRun(count, TIMEOUT_MILLIS);
            long after = LiveHeap.bytes(cluster.pid());
            print(
                    "scale memoryOfAPod.KiB=%.1f liveHeap.MiB=%.0f",
                    (after - before) / BYTES_A_KIB / count, after / BYTES_A_KIB / BYTES_A_KIB);
            list(cluster);
            List<String> pods = IntStream.range(0, count)
                    .mapToObj(i -> Objects.PODS + '/' + prefix + i)
                    .toList();
            print("scale %s", RecoveryTimes.afterKill(cluster, pods, callers));
        }
    }

    /** Creates pods; returns how many per second were bound, from the first request until the last one was. */
    private static double bound(ApiClient client, String prefix, int count, int callers) throws Exception {
        try (Watch watch = Watch.open(client, Objects.PODS, (name, line) -> line.contains("\"nodeName\""))) {
            long begin = System.nanoTime();
            Load.run(count, callers, i -> client.create(Objects.PODS, pod(prefix + i)))
                    .demand();
            return count * NANOS_PER_SECOND / (watch.awaitCount(count, TIMEOUT_MILLIS) - begin);
        }
    }

    /** With the client that has native TLS: the JDK's would take twenty times as long as the server. */
    private static void list(BenchCluster cluster) throws IOException, InterruptedException {
        try (Http2Client client = new Http2Client(ClusterAccess.read(cluster.kubeconfig()))) {
            Load.Result lists = client.run(LISTS, 1, i -> new Http2Client.Call(HttpMethod.GET, Objects.PODS, ""));
            print(
                    "scale list.ms=%.0f list.MiB=%.0f",
                    lists.latencies().percentileMillis(0.5), client.received() / BYTES_A_KIB / BYTES_A_KIB / LISTS);
        }
    }

    private static String pod(String name) {
        return """
                {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%s"},"spec":%s}""".formatted(name, Objects.simulated());
    }
}
