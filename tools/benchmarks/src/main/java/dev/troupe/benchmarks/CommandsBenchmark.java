package dev.troupe.benchmarks;

import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.measure.Latencies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** How long the commands take whose answers are small, so that most of their time is the start of their own process. */
@Command(name = "commands", description = "Milliseconds and CPU time of small commands, from their start to their end.")
final class CommandsBenchmark implements Callable<Integer> {
    private static final List<String> COMMANDS = List.of(
            "--version",
            "status",
            "why $object",
            "history $object",
            "blame $object",
            "undo $object --dry-run",
            "diff $first -n $namespace",
            "logs $object",
            "advise $object");

    private static final String DEPLOYMENT = """
        $kubectl create namespace $namespace
        $kubectl create deployment web -n $namespace --image=$image -- sh -c 'echo started; exec sleep 3600'
        $kubectl rollout status $object""";

    @Mixin
    private BenchmarkOptions options = new BenchmarkOptions();

    @Option(
            names = "--launcher",
            paramLabel = "FILE",
            description = "The troupe of a package, of the client archive or of another checkout (default: this one).")
    private @Nullable Path launcher;

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (BenchCluster cluster = options.open();
                ClusterShell shell = new ClusterShell(0)) {
            String namespace = Objects.prefix() + "commands";
            cluster.loadImage();
            shell.set("KUBECONFIG", cluster.kubeconfig());
            shell.set("image", BenchCluster.IMAGE);
            shell.set("namespace", namespace);
            shell.set("object", "deploy/web -n " + namespace);
            shell.run(DEPLOYMENT);
            shell.set("first", shell.run("$kubectl get $object -o jsonpath={.metadata.resourceVersion}"));
            shell.run("$kubectl scale $object --replicas=2; $kubectl rollout status $object");
            shell.set("TROUPE_BUILD", ""); // users pay for the search for changed sources
            if (launcher != null) {
                shell.set("troupe", launcher.toAbsolutePath());
            }
            for (String command : COMMANDS) {
                measure(shell, command);
            }
            shell.run("$kubectl delete namespace $namespace --wait=false");
        }
        return 0;
    }

    private void measure(ClusterShell shell, String command) throws IOException {
        Latencies elapsed = new Latencies();
        Latencies cpu = new Latencies();
        shell.time("$troupe " + command); // the server's first answer is slower
        for (int round = 0; round < options.count(7); round++) {
            ClusterShell.Times times = shell.time("$troupe " + command);
            elapsed.add(times.elapsed().toNanos());
            cpu.add(times.cpu().toNanos());
        }
        System.out.printf(
                Locale.ROOT,
                "commands %s p50=%.0f max=%.0f cpu.p50=%.0f%n",
                command.split(" ", 2)[0],
                elapsed.percentileMillis(0.5),
                elapsed.percentileMillis(1),
                cpu.percentileMillis(0.5));
    }
}
