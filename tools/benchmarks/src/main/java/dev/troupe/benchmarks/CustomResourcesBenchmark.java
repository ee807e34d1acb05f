package dev.troupe.benchmarks;

import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.measure.LiveHeap;
import dev.troupe.benchmarks.measure.Load;
import dev.troupe.benchmarks.measure.PairedMeasurement;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Creates and reads custom objects of many kinds, and as many ConfigMaps of the same size, in turns. */
@Command(
        name = "custom-resources",
        description = "Creates and reads of custom objects per second, and their memory, compared with ConfigMaps.")
final class CustomResourcesBenchmark implements Callable<Integer> {
    private static final String GROUP = "bench.example.com";
    private static final String DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int POLL_INTERVAL_MILLIS = 20;

    /** The part of the objects that is created before, while the JVMs compile their code. */
    private static final int WARM_UP = 5;

    @Mixin
    private BenchmarkOptions target = new BenchmarkOptions();

    @Option(names = "--kinds", defaultValue = "50", description = "The number of custom kinds.")
    private int kinds;

    @Option(
            names = "--rounds",
            defaultValue = "5",
            description = "In how many parts the objects are created, in turns.")
    private int rounds;

    @Override
    public Integer call() throws Exception {
        int count = target.count(10_000);
        int callers = target.callers(16);
        try (BenchCluster cluster = target.open()) {
            ApiClient client = cluster.client();
            client.ensure("/api/v1/namespaces", Objects.namespace());
            for (int i = 0; i < kinds; i++) {
                client.ensure(DEFINITIONS, definition(i));
            }
            for (int i = 0; i < kinds; i++) {
                awaitServed(client, collection(i));
            }
            creates(client, true, count / WARM_UP, callers);
            creates(client, false, count / WARM_UP, callers);
            PairedMeasurement created = PairedMeasurement.inTurns(
                    rounds,
                    () -> creates(client, true, count / rounds, callers),
                    () -> creates(client, false, count / rounds, callers));
            PairedMeasurement read = PairedMeasurement.inTurns(
                    rounds,
                    () -> gets(client, true, count / rounds, callers),
                    () -> gets(client, false, count / rounds, callers));
            long jvm = cluster.processes().jvm();
            PairedMeasurement memory = PairedMeasurement.inTurns(
                    rounds,
                    () -> bytes(client, jvm, true, count / rounds, callers),
                    () -> bytes(client, jvm, false, count / rounds, callers));
            System.out.println("custom-resources n=" + count + " c=" + callers + " kinds=" + kinds + ' '
                    + created.line("createsPerSecond") + ' ' + read.line("getsPerSecond") + ' '
                    + memory.line("bytesPerObject"));
            for (int i = 0; i < kinds; i++) {
                client.delete(DEFINITIONS + '/' + name(i));
            }
        }
        return 0;
    }

    private static String name(int kind) {
        return "things" + kind + '.' + GROUP;
    }

    private static String definition(int kind) {
        return """
                {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"%1$s"},\
                "spec":{"group":"%2$s","scope":"Namespaced","names":{"plural":"things%3$d","singular":"thing%3$d",\
                "kind":"Thing%3$d"},"versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":\
                {"type":"object","properties":{"data":{"type":"object","additionalProperties":{"type":"string"}}}}}}]}}\
                """.formatted(name(kind), GROUP, kind);
    }

    private static String collection(int kind) {
        return "/apis/" + GROUP + "/v1/namespaces/" + Objects.NAMESPACE + "/things" + kind;
    }

    private static void awaitServed(ApiClient client, String path)
            throws IOException, InterruptedException, TimeoutException {
        long end = System.nanoTime() + TIMEOUT_NANOS;
        while (!client.exists(path)) {
            if (System.nanoTime() > end) {
                throw new TimeoutException("not served: " + path);
            }
            TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MILLIS);
        }
    }

    private void create(ApiClient client, boolean custom, int number, String name)
            throws IOException, InterruptedException {
        String map = Objects.map(name);
        if (custom) {
            int kind = number % kinds;
            client.create(
                    collection(kind),
                    map.replace("\"v1\"", "\"" + GROUP + "/v1\"").replace("\"ConfigMap\"", "\"Thing" + kind + '"'));
        } else {
            client.create(Objects.MAPS, map);
        }
    }

    private double creates(ApiClient client, boolean custom, int count, int callers) throws InterruptedException {
        String prefix = Objects.prefix();
        return Load.run(count, callers, i -> create(client, custom, i, prefix + i))
                .demand()
                .rate();
    }

    /** Reads one object of each kind again and again. */
    private double gets(ApiClient client, boolean custom, int count, int callers) throws Exception {
        String prefix = Objects.prefix();
        for (int i = 0; i < kinds; i++) {
            create(client, custom, i, prefix + i);
        }
        return Load.run(count, callers, i -> {
                    int kind = i % kinds;
                    client.get((custom ? collection(kind) : Objects.MAPS) + '/' + prefix + kind);
                })
                .demand()
                .rate();
    }

    /** The growth of the node's heap for each object. */
    private double bytes(ApiClient client, long jvm, boolean custom, int count, int callers) throws Exception {
        long before = LiveHeap.bytes(jvm);
        creates(client, custom, count, callers);
        return (double) (LiveHeap.bytes(jvm) - before) / count;
    }
}
