package dev.troupe.benchmarks;

import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.client.Crowd;
import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.measure.Bystander;
import dev.troupe.benchmarks.measure.Part;
import dev.troupe.benchmarks.peer.CurlCrowd;
import dev.troupe.cli.local.JvmOptions;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Opens far more connections than a server accepts, and sends bodies for which it has no memory. Another client works
 * meanwhile, and the node must stay Ready. The exit code is 1 if it does not, or if its process has ended.
 */
@Command(
        name = "crowd",
        description = "How 20,000 connections, and 500 clients with bodies of 3 MiB, affect another client.")
final class CrowdBenchmark implements Callable<Integer> {
    private static final int BODY_BYTES = 3 * 1024 * 1024 - 1024;
    private static final String LARGE = "large";
    private static final int KIB_PER_MIB = 1024;

    @Mixin
    private BenchmarkOptions target = new BenchmarkOptions();

    @Option(names = "--connections", defaultValue = "20000", description = "The number (default: ${DEFAULT-VALUE}).")
    private int connections;

    @Option(
            names = "--heap",
            paramLabel = "MIB",
            defaultValue = "425",
            description = "The largest heap of the node, if the cluster is started here"
                    + " (default: ${DEFAULT-VALUE}, as on a machine of 1,700 MiB).")
    private int heap;

    @Option(names = "--seconds", defaultValue = "20", description = "The minimum duration of each part.")
    private int seconds;

    @Override
    public Integer call() throws Exception {
        System.setProperty(JvmOptions.HEAP, Integer.toString(heap));
        boolean well = true;
        try (BenchCluster cluster = target.open()) {
            ApiClient client = cluster.client();
            client.ensure("/api/v1/namespaces", Objects.namespace());
            long pid = cluster.pid();
            well &= part("alone", cluster, () -> "");
            try (Crowd crowd = new Crowd(cluster.address(), cluster.tls())) {
                well &= part(
                        "connections", cluster, () -> "opened=" + crowd.open(connections) + " kept=" + crowd.kept());
            }
            well &= part("bodies", cluster, () -> bodies(cluster, target.callers(500)));
            well &= ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isPresent();
        }
        return well ? 0 : 1;
    }

    private boolean part(String name, BenchCluster cluster, Callable<String> load) throws Exception {
        String said;
        Bystander bystander =
                new Bystander(cluster.client(), cluster.nodeNames().getFirst(), Objects.MAPS);
        try (bystander) {
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
            said = load.call();
            TimeUnit.NANOSECONDS.sleep(Math.max(0, end - System.nanoTime()));
        }
        System.out.println("crowd " + name + ' ' + said + ' ' + bystander.line() + " jvm(rss)MiB="
                + cluster.processes().residentKib(Part.JVM) / KIB_PER_MIB);
        return bystander.wasServed();
    }

    /** All send one at the same moment, to create an object that exists already; returns the number of each status. */
    private String bodies(BenchCluster cluster, int clients) throws Exception {
        cluster.client().ensure(Objects.MAPS, Objects.map(LARGE));
        try (CurlCrowd crowd = new CurlCrowd(cluster.kubeconfig(), Objects.MAPS, large())) {
            return "answers=" + crowd.send(clients);
        }
    }

    /** With many small parts, which need far more memory than their text. */
    private static byte[] large() {
        String entry = "\"k%06d\":\"v\"";
        String data = IntStream.range(0, BODY_BYTES / (entry.formatted(0).length() + 1))
                .mapToObj(entry::formatted)
                .collect(Collectors.joining(","));
        return ("{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"" + LARGE + "\"},\"data\":{"
                        + data + "}}")
                .getBytes(StandardCharsets.UTF_8);
    }
}
