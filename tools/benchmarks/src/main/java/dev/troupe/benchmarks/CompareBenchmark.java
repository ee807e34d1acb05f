package dev.troupe.benchmarks;

import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.measure.NodeProcesses;
import dev.troupe.benchmarks.measure.PairedMeasurement;
import dev.troupe.benchmarks.measure.Part;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The same loads on Troupe and on another cluster, in turns. */
@Command(
        name = "compare",
        description = "Requests, watches, lists and scheduling on Troupe and on another cluster, as ratios.")
final class CompareBenchmark implements Callable<Integer> {
    private static final int FURTHER_ROUNDS = 3;
    private static final double KIB_PER_MIB = 1024;

    @Mixin
    private BenchmarkOptions target = new BenchmarkOptions();

    @Option(
            names = "--with",
            required = true,
            paramLabel = "KUBECONFIG",
            description = "The other cluster: the current context of this file. The load creates a namespace there,"
                    + " and removes it afterwards.")
    private Path peer = Path.of("kubeconfig");

    @Option(
            names = "--rounds",
            defaultValue = "7",
            description = "The rounds of requests after the first one; the medians count.")
    private int rounds;

    @Option(
            names = "--pods",
            paramLabel = "N",
            description = "Also schedules this many pods, three times. Adds a Node object without a machine for every"
                    + " six of them to both clusters, and removes them afterwards.")
    private int pods;

    @Option(
            names = "--processes",
            paramLabel = "PID",
            split = ",",
            description =
                    "The other cluster's control plane and database, if they run on this machine. Also compares their"
                            + " processor time for each request, and their resident memory after the loads.")
    private List<Long> processes = List.of();

    @Option(names = "--nodes", defaultValue = "1", description = "The number of control nodes of Troupe's cluster.")
    private int nodes;

    private interface Round {
        void run(ComparedCluster cluster) throws IOException, InterruptedException;
    }

    @Override
    public Integer call() throws Exception {
        processes.forEach(CompareBenchmark::requireProcess);
        int count = target.count(3000);
        int callers = target.callers(32);
        try (ComparedCluster other = new ComparedCluster(peer, callers, List.of())) {
            warmClient(count, callers);
            try (BenchCluster cluster = target.open(nodes);
                    ComparedCluster ours = new ComparedCluster(cluster.kubeconfig(), callers, List.of())) {
                if (!processes.isEmpty()) {
                    other.runsIn(processes);
                    ours.runsIn(cluster.allProcesses().stream()
                            .flatMap(node -> node.parts().keySet().stream())
                            .toList());
                }
                String load = "compare n=" + count + " c=" + callers;
                compare(load + " first", 1, ours, other, each -> each.requests(count));
                compare(load, rounds, ours, other, each -> each.requests(count));
                if (!processes.isEmpty()) {
                    compare("compare", FURTHER_ROUNDS, ours, other, ComparedCluster::rest);
                }
                if (nodes > 1) {
                    try (var spread = new ComparedCluster(cluster.kubeconfig(), callers, cluster.nodeAddresses())) {
                        compare(load + " spread", FURTHER_ROUNDS, spread, other, each -> each.requests(count));
                    }
                }
                compare("compare", FURTHER_ROUNDS, ours, other, ComparedCluster::watchAndList);
                if (pods > 0) {
                    compare("compare pods=" + pods, FURTHER_ROUNDS, ours, other, each -> each.schedule(pods));
                }
                if (!processes.isEmpty()) {
                    compareMemory(cluster.allProcesses());
                }
            }
        }
        return 0;
    }

    /** The memory of a missing one would count as nothing. */
    private static void requireProcess(long pid) {
        if (ProcessHandle.of(pid).isEmpty()) {
            throw new IllegalArgumentException("--processes: this machine has no process " + pid);
        }
    }

    /** As {@link MemoryBenchmark} counts it: RSS, except for PostgreSQL. */
    private void compareMemory(List<NodeProcesses> all) {
        double ours = all.stream()
                        .mapToLong(node -> node.residentKib(Part.JVM) + node.proportionalKib(Part.DATABASE))
                        .sum()
                / KIB_PER_MIB;
        double others = NodeProcesses.residentKib(processes) / KIB_PER_MIB;
        System.out.println("compare " + new PairedMeasurement(List.of(ours), List.of(others)).line("resident.MiB"));
    }

    /** The client's JVM is slow at first. It gets a third cluster, so that the first round finds the others cold. */
    private static void warmClient(int count, int callers) throws Exception {
        try (BenchCluster cluster = BenchCluster.open(null, 1);
                ComparedCluster third = new ComparedCluster(cluster.kubeconfig(), callers, List.of())) {
            third.requests(count);
            third.watchAndList();
        }
    }

    private static void compare(String title, int rounds, ComparedCluster ours, ComparedCluster other, Round load)
            throws IOException, InterruptedException {
        ours.figures().clear();
        other.figures().clear();
        for (int round = 0; round < rounds; round++) {
            // The order changes, because the first of both finds the machine in another state.
            load.run(round % 2 == 0 ? ours : other);
            load.run(round % 2 == 0 ? other : ours);
        }
        ours.figures()
                .forEach((name, figures) -> System.out.println(title
                        + ' '
                        + new PairedMeasurement(figures, other.figures().getOrDefault(name, List.of())).line(name)));
    }
}
