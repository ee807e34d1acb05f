package dev.troupe.benchmarks;

import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.measure.NodeProcesses;
import dev.troupe.benchmarks.measure.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** What the questions about the past cost in a small cluster, in one of ten times its size, and during a rollout of that. */
@Command(
        name = "history",
        description =
                "Seconds and the server's CPU time for the commands of the history, at two sizes and during a rollout.")
final class HistoryBenchmark implements Callable<Integer> {
    private static final int ROUNDS = 3;

    /** Their answers do not grow with the cluster. */
    private static final List<String> OF_SHOP = List.of(
            "status",
            "why deploy/crash -n shop",
            "history -n shop",
            "diff $first -n shop",
            "replay --at $first -n shop",
            "undo -n shop --to $first --dry-run",
            "record shop.rec -n shop",
            "advise deploy/web -n shop");

    private static final List<String> OF_ALL = List.of("record all.rec", "open all.rec -- true");

    @Option(
            names = "-n",
            paramLabel = "N",
            defaultValue = "100",
            description = "The Deployments of the large cluster, with ten pods each.")
    private int deployments;

    @Option(names = "--spread", description = "Gives each Deployment a namespace of its own.")
    private boolean spread;

    /** In a rollout the nodes take most of the processors. A command that gets them first stands in for one on another machine. */
    private static final String WITH_PRIORITY = "chrt --rr 1 ";

    /** The best of some rounds. */
    private record Cost(double seconds, double serverSeconds) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path directory = BenchCluster.freshDirectory().root();
        try (ClusterShell shell = new ClusterShell(0);
                FilledCluster cluster = new FilledCluster(shell, directory, spread)) {
            shell.set("first", cluster.start());
            BenchCluster nodes = BenchCluster.open(directory, 0);
            cluster.growTo(deployments / 10 - 1);
            Map<String, Cost> small = measure(OF_SHOP, ROUNDS, shell, nodes);
            long begin = System.nanoTime();
            cluster.growTo(deployments - 1);
            print(
                    "history revisions=%d burst_s=%.0f lost_nodes=%d",
                    cluster.head(), Waiting.secondsSince(begin), cluster.lostNodes());
            Map<String, Cost> large = measure(OF_SHOP, ROUNDS, shell, nodes);
            large.forEach((command, cost) -> printSizes(command, small.getOrDefault(command, cost), cost));
            measure(spread ? List.of() : List.of("advise -n bulk"), ROUNDS, shell, nodes)
                    .forEach(HistoryBenchmark::printCost);
            measure(OF_ALL, 2, shell, nodes).forEach(HistoryBenchmark::printCost);

            Map<String, Cost> busy = measureInRollouts("", cluster, shell, nodes);
            Map<String, Cost> preferred = measureInRollouts(WITH_PRIORITY, cluster, shell, nodes);
            large.forEach((command, atRest) -> printRollout(
                    command, atRest, busy.getOrDefault(command, atRest), preferred.getOrDefault(command, atRest)));
            cluster.awaitRollouts();
            print("history lost_nodes=%d", cluster.lostNodes());
        }
        return 0;
    }

    /** A command that has outlasted its rollout runs again, at the beginning of the next one. */
    private static Map<String, Cost> measureInRollouts(
            String prefix, FilledCluster cluster, ClusterShell shell, BenchCluster nodes) throws IOException {
        Map<String, Cost> costs = new LinkedHashMap<>();
        for (String command : OF_SHOP) {
            if (!cluster.isRollingOut()) {
                cluster.beginRollout();
            }
            Map<String, Cost> cost = measure(prefix, List.of(command), 1, shell, nodes);
            if (!cluster.isRollingOut()) {
                cluster.beginRollout();
                cost = measure(prefix, List.of(command), 1, shell, nodes);
            }
            costs.putAll(cost);
        }
        return costs;
    }

    private static Map<String, Cost> measure(List<String> commands, int rounds, ClusterShell shell, BenchCluster nodes)
            throws IOException {
        return measure("", commands, rounds, shell, nodes);
    }

    /** @param prefix a program that starts each command */
    private static Map<String, Cost> measure(
            String prefix, List<String> commands, int rounds, ClusterShell shell, BenchCluster nodes)
            throws IOException {
        Map<String, Cost> costs = new LinkedHashMap<>();
        for (String command : commands) {
            for (int round = 0; round < rounds; round++) {
                NodeProcesses server = nodes.processes();
                double cpuBefore = server.cpuMillisWithChildren();
                long begin = System.nanoTime();
                shell.run(prefix + "$troupe " + command + " >/dev/null");
                Cost cost = new Cost(Waiting.secondsSince(begin), (server.cpuMillisWithChildren() - cpuBefore) / 1000);
                costs.merge(
                        command,
                        cost,
                        (one, other) -> new Cost(
                                Math.min(one.seconds(), other.seconds()),
                                Math.min(one.serverSeconds(), other.serverSeconds())));
            }
        }
        return costs;
    }

    private static void printSizes(String command, Cost small, Cost large) {
        print(
                "history \"%s\" small_s=%.2f large_s=%.2f small_server_s=%.2f large_server_s=%.2f server_ratio=%.1f",
                command,
                small.seconds(),
                large.seconds(),
                small.serverSeconds(),
                large.serverSeconds(),
                large.serverSeconds() / small.serverSeconds());
    }

    private static void printRollout(String command, Cost atRest, Cost busy, Cost preferred) {
        print(
                "history \"%s\" in_rollout_s=%.2f ratio=%.1f with_priority_s=%.2f with_priority_ratio=%.1f",
                command,
                busy.seconds(),
                busy.seconds() / atRest.seconds(),
                preferred.seconds(),
                preferred.seconds() / atRest.seconds());
    }

    private static void printCost(String command, Cost cost) {
        print("history \"%s\" large_s=%.2f large_server_s=%.2f", command, cost.seconds(), cost.serverSeconds());
    }

    private static void print(String format, Object... figures) {
        System.out.println(String.format(Locale.ROOT, format, figures));
    }
}
