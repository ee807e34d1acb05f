package dev.troupe.benchmarks;

import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.measure.FrameShare;
import dev.troupe.benchmarks.measure.Load;
import dev.troupe.benchmarks.measure.NodeProcesses;
import dev.troupe.benchmarks.measure.Part;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** What metrics cost: when something is written, and when Prometheus reads them. */
@Command(
        name = "metrics",
        description = "The share of metrics in the CPU time of writes, and the time that reading all metrics takes.")
final class MetricsBenchmark implements Callable<Integer> {
    private static final int WARM_UP = 5000;
    private static final int READS = 40;
    private static final double PERCENT = 100;
    private static final double MILLIS_BETWEEN_READS = 15_000;

    /** The library, and the project's classes that fill its metrics. */
    private static final Pattern METRICS = Pattern.compile("io\\.prometheus\\..*|dev\\.troupe\\..*Metrics(\\$.*)?");

    private static final String NODE = "/api/v1/nodes/node-1/proxy/metrics";
    private static final List<String> PATHS =
            List.of("/metrics", "/metrics/slis", NODE, NODE + "/cadvisor", NODE + "/resource");

    @Mixin
    private BenchmarkOptions target = new BenchmarkOptions();

    @Override
    public Integer call() throws Exception {
        int count = target.count(30_000);
        int callers = target.callers(32);
        try (BenchCluster cluster = target.open()) {
            ApiClient client = cluster.client();
            client.ensure("/api/v1/namespaces", Objects.namespace());
            create(client, WARM_UP, callers);
            NodeProcesses node = cluster.processes();
            FrameShare share = FrameShare.during(node, METRICS, () -> create(client, count, callers));
            System.out.printf(
                    Locale.ROOT,
                    "metrics writes=%d samples=%d ofMetrics=%d share=%.1f%%%n",
                    count,
                    share.samples(),
                    share.matching(),
                    PERCENT * share.matching() / share.samples());
            readAll(client);
            double before = node.cpuMillis(Part.JVM);
            for (int i = 0; i < READS; i++) {
                readAll(client);
            }
            double millis = (node.cpuMillis(Part.JVM) - before) / READS;
            System.out.printf(
                    Locale.ROOT,
                    "metrics readAll.cpuMillis=%.1f everyQuarterMinute=%.2f%% of a core%n",
                    millis,
                    PERCENT * millis / MILLIS_BETWEEN_READS);
        }
        return 0;
    }

    private static void create(ApiClient client, int count, int callers) throws Exception {
        String prefix = Objects.prefix();
        Load.run(count, callers, i -> client.create(Objects.MAPS, Objects.map(prefix + i)))
                .demand();
    }

    private static void readAll(ApiClient client) throws Exception {
        for (String path : PATHS) {
            client.accepting("text/plain").read(path);
        }
    }
}
