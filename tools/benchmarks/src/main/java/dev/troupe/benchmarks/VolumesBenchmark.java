package dev.troupe.benchmarks;

import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.client.Watch;
import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.measure.Latencies;
import dev.troupe.benchmarks.measure.Load;
import dev.troupe.benchmarks.measure.PairedMeasurement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Starts pods with ten volumes and without any, in turns; and creates claims until all are bound. */
@Command(
        name = "volumes",
        description = "Milliseconds until a pod with ten volumes runs, and seconds until claims are bound.")
final class VolumesBenchmark implements Callable<Integer> {
    private static final String CLAIMS = "/api/v1/namespaces/bench/persistentvolumeclaims";
    private static final String CLASS = "bench-immediate";
    private static final long TIMEOUT_MILLIS = 120_000;
    private static final double MEDIAN = 0.5;
    private static final double NANOS_PER_SECOND = 1e9;

    @Mixin
    private BenchmarkOptions target = new BenchmarkOptions();

    @Option(names = "--claims", defaultValue = "500", description = "The number of claims.")
    private int claims;

    @Option(names = "--rounds", defaultValue = "3", description = "How often both kinds of pods are started, in turns.")
    private int rounds;

    @Override
    public Integer call() throws Exception {
        int count = target.count(10);
        try (BenchCluster cluster = target.open()) {
            cluster.loadImage();
            ApiClient client = cluster.client();
            client.ensure("/api/v1/namespaces", Objects.namespace());
            client.ensure("/api/v1/namespaces/bench/configmaps", """
                    {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"bench"},"data":{"a":"1"}}""");
            client.ensure("/api/v1/namespaces/bench/secrets", """
                    {"apiVersion":"v1","kind":"Secret","metadata":{"name":"bench"},"stringData":{"a":"1"}}""");
            long before = mounts(cluster.data());
            start(client, 2, VolumesBenchmark::withVolumes);
            PairedMeasurement pods = PairedMeasurement.inTurns(
                    rounds,
                    () -> start(client, count, VolumesBenchmark::withVolumes),
                    () -> start(client, count, name -> Objects.pod(name, BenchCluster.IMAGE)));
            double seconds = bind(client);
            // The nodes had these seconds to remove what the last pod has left.
            long left = mounts(cluster.data()) - before;
            System.out.println("volumes pods=" + count + ' ' + pods.line("ms")
                    + String.format(Locale.ROOT, " mountsLeft=%d claims=%d boundSeconds=%.1f", left, claims, seconds));
        }
        return 0;
    }

    private static long mounts(Path folder) throws IOException {
        return Files.readAllLines(Path.of("/proc/self/mountinfo")).stream()
                .filter(line -> line.contains(" " + folder))
                .count();
    }

    /** The median time from create until Running, one pod after the other. */
    private static double start(ApiClient client, int count, Function<String, String> body) throws Exception {
        String prefix = Objects.prefix();
        Latencies started = new Latencies();
        try (Watch running = Watch.open(client, Objects.PODS, (name, line) -> line.contains("\"phase\":\"Running\""));
                Watch deleted =
                        Watch.open(client, Objects.PODS, (name, line) -> line.startsWith("{\"type\":\"DELETED\""))) {
            for (int i = 0; i < count; i++) {
                long begin = System.nanoTime();
                client.create(Objects.PODS, body.apply(prefix + i));
                started.add(running.await(prefix + i, TIMEOUT_MILLIS) - begin);
                client.delete(Objects.PODS + '/' + prefix + i);
                deleted.await(prefix + i, TIMEOUT_MILLIS);
            }
        }
        return started.percentileMillis(MEDIAN);
    }

    private static String withVolumes(String name) {
        StringBuilder volumes = new StringBuilder();
        StringBuilder mounts = new StringBuilder();
        for (int i = 0; i < 10; i++) {
            String source = switch (i % 5) {
                case 0 -> "\"configMap\":{\"name\":\"bench\"}";
                case 1 -> "\"secret\":{\"secretName\":\"bench\"}";
                case 2 -> "\"emptyDir\":{\"medium\":\"Memory\"}";
                case 3 ->
                    "\"downwardAPI\":{\"items\":[{\"path\":\"name\",\"fieldRef\":{\"fieldPath\":\"metadata.name\"}}]}";
                default -> "\"emptyDir\":{}";
            };
            volumes.append(i == 0 ? "" : ",").append("{\"name\":\"v" + i + "\"," + source + "}");
            mounts.append(i == 0 ? "" : ",").append("{\"name\":\"v" + i + "\",\"mountPath\":\"/v" + i + "\"}");
        }
        return """
                {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%s"},"spec":{"terminationGracePeriodSeconds":0,\
                "automountServiceAccountToken":false,"containers":[{"name":"main","image":"%s",\
                "imagePullPolicy":"IfNotPresent","command":["sleep","3600"],"volumeMounts":[%s]}],\
                "volumes":[%s]}}""".formatted(name, BenchCluster.IMAGE, mounts, volumes);
    }

    /** Seconds until all claims have a volume of the built-in provisioner. */
    private double bind(ApiClient client) throws Exception {
        client.ensure("/apis/storage.k8s.io/v1/storageclasses", """
                {"apiVersion":"storage.k8s.io/v1","kind":"StorageClass","metadata":{"name":"%s"},\
                "provisioner":"local.troupe.dev","volumeBindingMode":"Immediate"}""".formatted(CLASS));
        String prefix = Objects.prefix();
        double seconds;
        try (Watch bound = Watch.open(client, CLAIMS, (name, line) -> line.contains("\"phase\":\"Bound\""))) {
            long begin = System.nanoTime();
            Load.run(claims, target.callers(16), i -> client.create(CLAIMS, """
                    {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"%s"},"spec":{\
                    "storageClassName":"%s","accessModes":["ReadWriteOnce"],\
                    "resources":{"requests":{"storage":"1Mi"}}}}""".formatted(prefix + i, CLASS)))
                    .demand();
            long last = begin;
            for (int i = 0; i < claims; i++) {
                last = Math.max(last, bound.await(prefix + i, TIMEOUT_MILLIS));
            }
            seconds = (last - begin) / NANOS_PER_SECOND;
        }
        client.delete(CLAIMS);
        client.delete("/apis/storage.k8s.io/v1/storageclasses/" + CLASS);
        return seconds;
    }
}
