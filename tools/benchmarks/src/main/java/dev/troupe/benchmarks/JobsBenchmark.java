package dev.troupe.benchmarks;

import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.client.Watch;
import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.cluster.SimulatedNodes;
import dev.troupe.benchmarks.measure.Load;
import dev.troupe.benchmarks.measure.PairedMeasurement;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** From the first request until all Jobs are complete, compared with as many pods without Jobs. */
@Command(name = "jobs", description = "Seconds until Jobs with a simulated pod each are complete, compared with pods.")
final class JobsBenchmark implements Callable<Integer> {
    private static final String JOBS = "/apis/batch/v1/namespaces/bench/jobs";
    private static final int NODES = 10;

    /** The part of the objects that is created before, while the JVMs compile their code. */
    private static final int WARM_UP = 10;

    private static final long TIMEOUT_MILLIS = 600_000;
    private static final double NANOS_PER_SECOND = 1e9;

    @Mixin
    private BenchmarkOptions target = new BenchmarkOptions();

    @Option(names = "--rounds", defaultValue = "3", description = "How often both are measured, in turns.")
    private int rounds;

    @Override
    public Integer call() throws Exception {
        int count = target.count(1000);
        int callers = target.callers(16);
        try (BenchCluster cluster = target.open()) {
            ApiClient client = cluster.client();
            client.ensure("/api/v1/namespaces", Objects.namespace());
            try (SimulatedNodes nodes = SimulatedNodes.open(client, Objects.PODS, NODES)) {
                jobs(client, count / WARM_UP, callers);
                pods(client, count / WARM_UP, callers);
                PairedMeasurement measured = PairedMeasurement.inTurns(
                        rounds, () -> jobs(client, count, callers), () -> pods(client, count, callers));
                client.delete(JOBS);
                client.delete(Objects.PODS);
                System.out.println("jobs n=" + count + " c=" + callers + ' ' + measured.line("s"));
            }
        }
        return 0;
    }

    private static double jobs(ApiClient client, int count, int callers) throws Exception {
        return seconds(
                client, JOBS, count, callers, JobsBenchmark::job, line -> line.contains("\"type\":\"Complete\""));
    }

    private static double pods(ApiClient client, int count, int callers) throws Exception {
        return seconds(
                client,
                Objects.PODS,
                count,
                callers,
                JobsBenchmark::pod,
                line -> line.contains("\"phase\":\"Succeeded\""));
    }

    private interface Body {
        String of(String name);
    }

    /** Creates objects, and returns the seconds until a watch has shown that the last one has reached its end. */
    private static double seconds(
            ApiClient client, String path, int count, int callers, Body body, Predicate<String> end) throws Exception {
        String prefix = Objects.prefix();
        try (Watch ended = Watch.open(client, path, (name, line) -> name.startsWith(prefix) && end.test(line))) {
            long begin = System.nanoTime();
            Load.run(count, callers, i -> client.create(path, body.of(prefix + i)))
                    .demand();
            long last = begin;
            for (int i = 0; i < count; i++) {
                last = Math.max(last, ended.await(prefix + i, TIMEOUT_MILLIS));
            }
            return (last - begin) / NANOS_PER_SECOND;
        }
    }

    private static String job(String name) {
        return """
                {"apiVersion":"batch/v1","kind":"Job","metadata":{"name":"%s"},"spec":{"template":{"spec":%s}}}""".formatted(name, Objects.simulated("Never"));
    }

    private static String pod(String name) {
        return """
                {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%s"},"spec":%s}""".formatted(name, Objects.simulated("Never"));
    }
}
