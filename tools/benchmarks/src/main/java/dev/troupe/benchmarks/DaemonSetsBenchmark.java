package dev.troupe.benchmarks;

import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.client.Watch;
import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.cluster.SimulatedNodes;
import dev.troupe.benchmarks.measure.Load;
import dev.troupe.benchmarks.measure.PairedMeasurement;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** From the creation of DaemonSets until their pods run on all nodes, compared with as many pods that a client creates. */
@Command(
        name = "daemonsets",
        description = "Seconds until DaemonSets run on many simulated nodes, compared with as many pods of a client.")
final class DaemonSetsBenchmark implements Callable<Integer> {
    private static final String DAEMON_SETS = "/apis/apps/v1/namespaces/bench/daemonsets";
    private static final long TIMEOUT_MILLIS = 600_000;
    private static final double NANOS_PER_SECOND = 1e9;

    @Mixin
    private BenchmarkOptions target = new BenchmarkOptions();

    @Option(names = "--simulated-nodes", defaultValue = "100", description = "The number of simulated nodes.")
    private int nodes;

    @Option(names = "--rounds", defaultValue = "3", description = "How often both are measured, in turns.")
    private int rounds;

    @Override
    public Integer call() throws Exception {
        int sets = target.count(5);
        int callers = target.callers(16);
        try (BenchCluster cluster = target.open()) {
            ApiClient client = cluster.client();
            client.ensure("/api/v1/namespaces", Objects.namespace());
            try (SimulatedNodes simulated = SimulatedNodes.open(client, Objects.PODS, nodes)) {
                // The first ones run while the JVMs compile their code.
                seconds(client, 1, callers, DAEMON_SETS, DaemonSetsBenchmark::daemonSet, nodes);
                seconds(client, nodes, callers, Objects.PODS, DaemonSetsBenchmark::pod, nodes);
                int pods = sets * nodes;
                PairedMeasurement measured = PairedMeasurement.inTurns(
                        rounds,
                        () -> seconds(client, sets, callers, DAEMON_SETS, DaemonSetsBenchmark::daemonSet, pods),
                        () -> seconds(client, pods, callers, Objects.PODS, DaemonSetsBenchmark::pod, pods));
                client.delete(DAEMON_SETS);
                client.delete(Objects.PODS);
                System.out.println("daemonsets n=" + sets + " nodes=" + nodes + ' ' + measured.line("s"));
            }
        }
        return 0;
    }

    private interface Body {
        String of(String name);
    }

    /** Creates objects, and returns the seconds until a watch has shown that the last of their pods runs. */
    private static double seconds(ApiClient client, int count, int callers, String path, Body body, int pods)
            throws Exception {
        String run = Objects.prefix();
        try (Watch running = Watch.open(
                client, Objects.PODS, (name, line) -> name.startsWith(run) && line.contains("\"phase\":\"Running\""))) {
            long begin = System.nanoTime();
            Load.run(count, callers, i -> client.create(path, body.of(run + i))).demand();
            return (running.awaitCount(pods, TIMEOUT_MILLIS) - begin) / NANOS_PER_SECOND;
        }
    }

    private static String daemonSet(String name) {
        return """
                {"apiVersion":"apps/v1","kind":"DaemonSet","metadata":{"name":"%1$s"},"spec":{\
                "selector":{"matchLabels":{"app":"%1$s"}},\
                "template":{"metadata":{"labels":{"app":"%1$s"}},"spec":%2$s}}}""".formatted(name, Objects.simulated("Always"));
    }

    private static String pod(String name) {
        return """
                {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%s"},"spec":%s}""".formatted(name, Objects.simulated("Always"));
    }
}
