package dev.troupe.benchmarks;

import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.cluster.SimulatedNodes;
import dev.troupe.benchmarks.measure.Bystander;
import dev.troupe.pki.client.RestResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Asks for plans in a cluster with many pods, while another client writes. Only the nodes are simulated. */
@Command(name = "plan", description = "Seconds that troupe plan needs in a cluster with many pods.")
final class PlanBenchmark implements Callable<Integer> {
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/bench/deployments";
    private static final int REPLICAS = 10;
    private static final int PODS_A_NODE = 50;
    private static final long TIMEOUT_MILLIS = 600_000;
    private static final double NANOS_PER_SECOND = 1e9;

    @Mixin
    private BenchmarkOptions target = new BenchmarkOptions();

    @Option(
            names = "--rounds",
            defaultValue = "2",
            description = "How often each plan is made; the first meets a cold JVM.")
    private int rounds;

    @Override
    public Integer call() throws Exception {
        int deployments = Math.max(1, target.count(1_000) / REPLICAS);
        int pods = deployments * REPLICAS;
        try (BenchCluster cluster = target.open()) {
            ApiClient client = cluster.client().withTimeout(Duration.ofMinutes(2));
            client.ensure("/api/v1/namespaces", Objects.namespace());
            try (SimulatedNodes nodes = SimulatedNodes.open(client, Objects.PODS, Math.max(2, pods / PODS_A_NODE))) {
                for (int i = 0; i < deployments; i++) {
                    client.create(DEPLOYMENTS, deployment(i, "none"));
                    client.create("/api/v1/namespaces/bench/services", service(i));
                }
                nodes.awaitRun(pods, TIMEOUT_MILLIS);
                try (Bystander bystander =
                        new Bystander(client, cluster.nodeNames().getFirst(), Objects.MAPS)) {
                    for (int round = 0; round < rounds; round++) {
                        System.out.println("plan pods=" + pods
                                + measure(client, "one", newImages(1))
                                + measure(client, "drain", "{\"drain\":[\"simulated-0\"]}")
                                + measure(client, "all", newImages(deployments)));
                    }
                    System.out.println("plan " + bystander.line());
                }
                client.delete("/api/v1/namespaces/" + Objects.NAMESPACE);
            }
        }
        return 0;
    }

    private static String measure(ApiClient client, String name, String request)
            throws IOException, InterruptedException {
        long begin = System.nanoTime();
        RestResponse response = client.exchange("POST", "/troupe/plan", ApiClient.JSON, request);
        double seconds = (System.nanoTime() - begin) / NANOS_PER_SECOND;
        if (!response.ok() || !response.body().path("problems").isEmpty()) {
            throw new IOException("the plan \"" + name + "\" has failed: " + response.text());
        }
        int restarts = response.body()
                .path("workloads")
                .valueStream()
                .mapToInt(each -> each.path("restart").asInt())
                .sum();
        return String.format(Locale.ROOT, " %1$s.s=%2$.1f %1$s.restarts=%3$d", name, seconds, restarts);
    }

    private static String newImages(int deployments) {
        return IntStream.range(0, deployments)
                .mapToObj(i -> deployment(i, "other"))
                .collect(Collectors.joining(",", "{\"namespace\":\"" + Objects.NAMESPACE + "\",\"objects\":[", "]}"));
    }

    private static String deployment(int number, String image) {
        return """
                {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"app-%1$d"},"spec":{"replicas":%2$d,\
                "selector":{"matchLabels":{"app":"app-%1$d"}},\
                "template":{"metadata":{"labels":{"app":"app-%1$d"}},"spec":%3$s}}}""".formatted(number, REPLICAS, Objects.simulated("Always").replace("\"none\"", '"' + image + '"'));
    }

    private static String service(int number) {
        return """
                {"apiVersion":"v1","kind":"Service","metadata":{"name":"app-%1$d"},\
                "spec":{"selector":{"app":"app-%1$d"},"ports":[{"port":80}]}}""".formatted(number);
    }
}
