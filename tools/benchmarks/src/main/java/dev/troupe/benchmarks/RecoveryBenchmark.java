package dev.troupe.benchmarks;

import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.measure.Load;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Kills all JVMs of a cluster with many objects. One object in twenty is a pod, whose entity must start by itself; no
 * node fits it, so no container's start is measured.
 */
@Command(name = "recovery", description = "Kills all JVMs of a cluster with many objects and starts them again.")
final class RecoveryBenchmark implements Callable<Integer> {
    private static final int OBJECTS_A_POD = 20;

    @Mixin
    private BenchmarkOptions target = new BenchmarkOptions();

    @Option(names = "--nodes", defaultValue = "1", description = "The number of nodes of the cluster.")
    private int nodes;

    @Override
    public Integer call() throws Exception {
        int count = target.count(10_000);
        int callers = target.callers(32);
        try (BenchCluster cluster = target.open(nodes)) {
            ApiClient client = cluster.client();
            client.ensure("/api/v1/namespaces", Objects.namespace());
            String prefix = Objects.prefix();
            Load.run(count, callers, i -> create(client, prefix + i, i % OBJECTS_A_POD == 0))
                    .demand();
            List<String> pods = IntStream.range(0, count)
                    .filter(i -> i % OBJECTS_A_POD == 0)
                    .mapToObj(i -> path(prefix, i))
                    .toList();
            System.out.println("recovery objects=" + count + " nodes=" + nodes + ' '
                    + RecoveryTimes.afterKill(cluster, pods, callers));
            Load.run(count, callers, i -> client.get(path(prefix, i))).demand();
        }
        return 0;
    }

    private static void create(ApiClient client, String name, boolean pod) throws IOException, InterruptedException {
        if (pod) {
            client.create(Objects.PODS, Objects.homelessPod(name));
        } else {
            client.create(Objects.MAPS, Objects.map(name));
        }
    }

    private static String path(String prefix, int number) {
        return (number % OBJECTS_A_POD == 0 ? Objects.PODS : Objects.MAPS) + '/' + prefix + number;
    }
}
