package dev.troupe.benchmarks;

import dev.troupe.api.Json;
import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.measure.Load;
import dev.troupe.benchmarks.measure.PairedMeasurement;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Creates pods in namespaces with a ResourceQuota, and as many in namespaces without one, in turns. */
@Command(name = "quotas", description = "Pods created per second under quotas, compared with namespaces without.")
final class QuotasBenchmark implements Callable<Integer> {
    private static final int POLL_INTERVAL_MILLIS = 20;

    /** The part of the pods that is created before, while the JVMs compile their code. */
    private static final int WARM_UP = 10;

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Mixin
    private BenchmarkOptions target = new BenchmarkOptions();

    @Option(names = "--quotas", defaultValue = "50", description = "The number of namespaces with a quota.")
    private int quotas;

    @Option(names = "--rounds", defaultValue = "5", description = "In how many parts the pods are created, in turns.")
    private int rounds;

    @Override
    public Integer call() throws Exception {
        int count = target.count(10_000);
        int callers = target.callers(32);
        try (BenchCluster cluster = target.open()) {
            ApiClient client = cluster.client();
            for (int i = 0; i < quotas; i++) {
                client.ensure("/api/v1/namespaces", namespace("bench-free-" + i));
                client.ensure("/api/v1/namespaces", namespace("bench-limited-" + i));
                client.ensure("/api/v1/namespaces/bench-limited-" + i + "/resourcequotas", quota());
            }
            for (int i = 0; i < quotas; i++) {
                awaitQuota(client, "/api/v1/namespaces/bench-limited-" + i + "/resourcequotas/all");
            }
            rate(client, "bench-limited-", count / WARM_UP, callers);
            rate(client, "bench-free-", count / WARM_UP, callers);
            PairedMeasurement measured = PairedMeasurement.inTurns(
                    rounds,
                    () -> rate(client, "bench-limited-", count / rounds, callers),
                    () -> rate(client, "bench-free-", count / rounds, callers));
            for (int i = 0; i < quotas; i++) {
                client.delete("/api/v1/namespaces/bench-free-" + i);
                client.delete("/api/v1/namespaces/bench-limited-" + i);
            }
            System.out.println("quotas n=" + count + " c=" + callers + " quotas=" + quotas + ' '
                    + measured.line("createsPerSecond"));
        }
        return 0;
    }

    private static String namespace(String name) {
        return """
                {"apiVersion":"v1","kind":"Namespace","metadata":{"name":"%s"}}""".formatted(name);
    }

    /** More than the pods need, so that each create is checked and counted, and none refused. */
    private static String quota() {
        return """
                {"apiVersion":"v1","kind":"ResourceQuota","metadata":{"name":"all"},\
                "spec":{"hard":{"pods":"1M","requests.cpu":"1M","requests.memory":"1Pi"}}}""";
    }

    /** Until a quota has counted what exists, creates are refused. */
    private static void awaitQuota(ApiClient client, String path)
            throws IOException, InterruptedException, TimeoutException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (Json.read(client.get(path)).at("/status/used/pods").isMissingNode()) {
            if (System.nanoTime() > end) {
                throw new TimeoutException("the quota counts nothing: " + path);
            }
            TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MILLIS);
        }
    }

    /** Returns the creates per second of pods that are not scheduled. */
    private double rate(ApiClient client, String namespaces, int count, int callers) throws InterruptedException {
        String prefix = Objects.prefix();
        return Load.run(
                        count,
                        callers,
                        i -> client.create(
                                "/api/v1/namespaces/" + namespaces + i % quotas + "/pods", gatedPod(prefix + i)))
                .demand()
                .rate();
    }

    private static String gatedPod(String name) {
        return """
                {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%s"},"spec":{\
                "schedulingGates":[{"name":"bench/never"}],"automountServiceAccountToken":false,\
                "containers":[{"name":"main","image":"none","resources":{"requests":{"cpu":"1m","memory":"1Mi"}}}]}}""".formatted(name);
    }
}
