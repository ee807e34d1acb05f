package dev.troupe.benchmarks;

import dev.troupe.benchmarks.cluster.BenchCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What {@code troupe chaos run} takes away from the application that it tests on the same machine. */
@Command(
        name = "chaos-cost",
        description = "The CPU use of troupe chaos run, with random faults and twenty checks a second.")
final class ChaosCostBenchmark implements Callable<Integer> {
    private static final String SITES = """
        $kubectl create namespace $namespace
        for site in $(seq -f site-%g $sites); do
          $kubectl create deployment $site -n $namespace --image=$image --replicas=2 -- \
            sh -c 'trap exit TERM; mkdir /www; echo well >/www/index.html; httpd -p 80 -h /www; sleep 86400 & wait'
          $kubectl expose deployment $site -n $namespace --port=80
        done
        $kubectl wait deployment --all -n $namespace --for=condition=Available --timeout=10m""";

    private static final String CHECKS = """
          - {url: "http://site-%1$d.$namespace/", every: 1s, longest-outage: 90s}
          - {ready: deployment/site-%1$d, namespace: $namespace, within: 90s}
        """;

    private static final String SCENARIO = """
        cat >scenario.yaml <<END
        checks:
        %s
        random:
          for: ${seconds}s
          seed: 1
          faults:
            - {action: delete-pods, namespace: $namespace, selector: app=site-1}
            - {action: restart-workload, namespace: $namespace, workload: deployment/site-1}
            - {action: pause-containers, namespace: $namespace, selector: app=site-1, for: 5s..10s}
        END""";

    @Mixin
    private BenchmarkOptions options = new BenchmarkOptions();

    @Option(names = "--seconds", paramLabel = "N", defaultValue = "180", description = "How long faults are drawn.")
    private int seconds;

    @Option(names = "--launcher", paramLabel = "FILE", description = "The troupe to measure (default: this one).")
    private @Nullable Path launcher;

    @Override
    public Integer call() throws IOException, InterruptedException {
        int sites = options.count(10);
        try (BenchCluster cluster = options.open();
                ClusterShell shell = new ClusterShell(0)) {
            cluster.loadImage();
            shell.set("KUBECONFIG", cluster.kubeconfig());
            shell.set("image", BenchCluster.IMAGE);
            shell.set("namespace", Objects.prefix() + "sites");
            shell.set("sites", sites);
            shell.set("seconds", seconds);
            if (launcher != null) {
                shell.set("troupe", launcher.toAbsolutePath());
            }
            shell.run(SITES);
            shell.run(SCENARIO.formatted(
                    IntStream.rangeClosed(1, sites).mapToObj(CHECKS::formatted).collect(Collectors.joining())));
            double serverBefore = cluster.processes().cpuMillisWithChildren();
            ClusterShell.Times run = shell.time("$troupe chaos run scenario.yaml");
            double serverMillis = cluster.processes().cpuMillisWithChildren() - serverBefore;
            double millis = run.elapsed().toMillis();
            System.out.printf(
                    Locale.ROOT,
                    "chaos-cost checks=%d seconds=%.0f cores=%.3f server_cores=%.3f%n",
                    2 * sites,
                    millis / 1000,
                    run.cpu().toMillis() / millis,
                    serverMillis / millis);
            shell.run("$kubectl delete namespace $namespace");
        }
        return 0;
    }
}
