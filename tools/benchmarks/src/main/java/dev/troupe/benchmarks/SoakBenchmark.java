package dev.troupe.benchmarks;

import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.client.Watch;
import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.measure.Latencies;
import dev.troupe.benchmarks.measure.Load;
import dev.troupe.benchmarks.measure.NodeFootprint;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The work of a day without its pauses. It shows whether anything grows that should not. */
@Command(name = "soak", description = "A million writes with pod churn, compactions, new certificates and restarts.")
final class SoakBenchmark implements Callable<Integer> {
    private static final int HOURS = 24;

    /** Early, so that one JVM runs for two thirds of the day. */
    private static final Set<Integer> RESTARTS = Set.of(4, 8);

    private static final int COMPARED_HOURS = 4;
    private static final int WRITES_OF_AN_OBJECT = 4;
    private static final long POD_MILLIS = 120_000;

    @Mixin
    private BenchmarkOptions target = new BenchmarkOptions();

    @Option(names = "--pods", defaultValue = "10", description = "The pods that start and end in each hour.")
    private int pods;

    @Override
    public Integer call() throws Exception {
        List<Map<String, Double>> hours = new ArrayList<>();
        try (BenchCluster cluster = target.open()) {
            cluster.loadImage();
            cluster.client().ensure("/api/v1/namespaces", Objects.namespace());
            for (int hour = 1; hour <= HOURS; hour++) {
                hours.add(hour(cluster, hour));
                System.out.println("soak hour=" + hour + line(hours.getLast()));
                if (RESTARTS.contains(hour)) {
                    cluster.killNodes();
                    cluster.up();
                }
            }
        }
        Map<String, Double> ratios = new LinkedHashMap<>();
        for (String name : hours.getLast().keySet()) {
            ratios.put(name, mean(hours, HOURS, name) / mean(hours, HOURS - 2 * COMPARED_HOURS, name));
        }
        System.out.println("soak end/earlier" + line(ratios));
        return 0;
    }

    private Map<String, Double> hour(BenchCluster cluster, int hour) throws Exception {
        cluster.renewCertificate("hour-" + hour);
        ApiClient client = cluster.client();
        Latencies latencies = new Latencies();
        int objects = target.count(1_000_000) / (HOURS * WRITES_OF_AN_OBJECT) + 1;
        String prefix = Objects.prefix();
        Load.Result writes = Load.run(objects, target.callers(32), i -> {
                    String path = Objects.MAPS + '/' + prefix + i;
                    long begin = System.nanoTime();
                    client.create(Objects.MAPS, Objects.map(prefix + i));
                    latencies.add(System.nanoTime() - begin);
                    client.patch(path, "{\"data\":{\"n\":\"1\"}}");
                    client.patch(path, "{\"data\":{\"n\":\"2\"}}");
                    client.delete(path);
                })
                .demand();
        churn(client, prefix);
        client.post("/troupe/compaction?before=0s");
        Map<String, Double> figures = NodeFootprint.of(cluster.processes(), cluster.data());
        figures.put("writes/s", WRITES_OF_AN_OBJECT * writes.rate());
        figures.put("create.p50", latencies.percentileMillis(0.5));
        figures.put("create.p99", latencies.percentileMillis(0.99));
        return figures;
    }

    /** Each pod has the volume of its token, so that mounts come and go too. */
    private void churn(ApiClient client, String prefix) throws Exception {
        try (Watch running = Watch.open(client, Objects.PODS, (_, line) -> line.contains("\"phase\":\"Running\""));
                Watch deleted =
                        Watch.open(client, Objects.PODS, (_, line) -> line.startsWith("{\"type\":\"DELETED\""))) {
            Load.run(pods, pods, i -> {
                        client.create(Objects.PODS, Objects.podWithToken(prefix + i, BenchCluster.IMAGE));
                        running.await(prefix + i, POD_MILLIS);
                        client.delete(Objects.PODS + '/' + prefix + i + "?gracePeriodSeconds=1");
                        deleted.await(prefix + i, POD_MILLIS);
                    })
                    .demand();
        }
    }

    private static double mean(List<Map<String, Double>> hours, int until, String name) {
        return hours.subList(until - COMPARED_HOURS, until).stream()
                .mapToDouble(figures -> figures.getOrDefault(name, Double.NaN))
                .average()
                .orElseThrow();
    }

    private static String line(Map<String, Double> figures) {
        return figures.entrySet().stream()
                .map(figure -> String.format(Locale.ROOT, " %s=%.2f", figure.getKey(), figure.getValue()))
                .collect(Collectors.joining())
                .replace(".00", "");
    }
}
