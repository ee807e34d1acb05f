package dev.troupe.benchmarks;

import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.client.Watch;
import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.measure.Latencies;
import dev.troupe.benchmarks.measure.Load;
import dev.troupe.benchmarks.measure.NodeProcesses;
import dev.troupe.benchmarks.measure.Part;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The resources that a node needs when idle, and its memory after the load of the benchmark {@code api} and
 * a watch.
 *
 * <p>Memory is resident memory: for the JVM, its RSS. PostgreSQL has several processes with common buffers, which a sum
 * of their RSS would count several times, so the sum of their PSS is used. Both sums are printed.
 */
@Command(
        name = "memory",
        description = "Idle CPU time, and resident memory of JVM and database before and after the loads.")
final class MemoryBenchmark implements Callable<Integer> {
    private static final double KIB_PER_MIB = 1024;
    private static final double MILLIS_PER_SECOND = 1000;
    private static final int PERCENT = 100;
    private static final int WATCHED = 1000;
    private static final int WATCH_CALLERS = 16;
    private static final long WATCH_TIMEOUT_MILLIS = 30_000;

    @Mixin
    private BenchmarkOptions target = new BenchmarkOptions();

    @Option(names = "--seconds", defaultValue = "30", description = "The duration of the measurement of the idle node.")
    private int seconds;

    @Option(names = "--nodes", defaultValue = "1", description = "The number of control nodes of Troupe's cluster.")
    private int nodes;

    @Override
    public Integer call() throws Exception {
        int count = target.count(3000);
        int callers = target.callers(32);
        try (BenchCluster cluster = target.open(nodes)) {
            System.out.println("memory idle " + idle(cluster));
            ApiClient client = cluster.client();
            client.ensure("/api/v1/namespaces", Objects.namespace());
            System.out.println("memory load: api n=" + count + " c=" + callers + ' '
                    + ApiBenchmark.crud(client, cluster.processes(), count, callers)
                            .line());
            System.out.println("memory load: watch n=" + WATCHED + " c=" + WATCH_CALLERS + ' ' + watch(client));
            System.out.println("memory after the loads " + memory(cluster.processes()));
        }
        return 0;
    }

    /** Creates objects while another connection watches them, and deletes them. Returns the figures. */
    private static String watch(ApiClient client) throws Exception {
        String prefix = Objects.prefix();
        Map<String, Long> begun = new ConcurrentHashMap<>();
        Latencies events = new Latencies();
        try (Watch watch = Watch.open(client, Objects.MAPS, (name, line) -> name.startsWith(prefix))) {
            Load.Result create = Load.run(WATCHED, WATCH_CALLERS, i -> {
                begun.put(prefix + i, System.nanoTime());
                client.create(Objects.MAPS, Objects.map(prefix + i));
            });
            for (Map.Entry<String, Long> request : begun.entrySet()) {
                events.add(watch.await(request.getKey(), WATCH_TIMEOUT_MILLIS) - request.getValue());
            }
            Load.run(WATCHED, WATCH_CALLERS, i -> client.delete(Objects.MAPS + '/' + prefix + i));
            return create.line("create") + ' ' + events.line("requestToEvent");
        }
    }

    private String idle(BenchCluster cluster) throws Exception {
        NodeProcesses node = cluster.processes();
        double jvm = node.cpuMillis(Part.JVM);
        double database = node.cpuMillis(Part.DATABASE);
        double containerd = node.cpuMillis(Part.CONTAINERD);
        Thread.sleep(seconds * 1000L);
        return memory(node)
                + String.format(
                        Locale.ROOT,
                        " idle%%OfACore: jvm=%.1f database=%.1f containerd=%.1f",
                        share(node.cpuMillis(Part.JVM) - jvm),
                        share(node.cpuMillis(Part.DATABASE) - database),
                        share(node.cpuMillis(Part.CONTAINERD) - containerd));
    }

    private double share(double cpuMillis) {
        return PERCENT * cpuMillis / (seconds * MILLIS_PER_SECOND);
    }

    private static String memory(NodeProcesses node) {
        double jvm = node.residentKib(Part.JVM) / KIB_PER_MIB;
        double shared = node.proportionalKib(Part.DATABASE) / KIB_PER_MIB;
        double counted = node.residentKib(Part.DATABASE) / KIB_PER_MIB;
        double containerd = node.proportionalKib(Part.CONTAINERD) / KIB_PER_MIB;
        return String.format(
                Locale.ROOT,
                "residentMiB: jvm(rss)=%.0f database(pss)=%.0f jvm(rss)+database(pss)=%.0f database(rss)=%.0f"
                        + " jvm(rss)+database(rss)=%.0f containerd(pss)=%.0f",
                jvm,
                shared,
                jvm + shared,
                counted,
                jvm + counted,
                containerd);
    }
}
