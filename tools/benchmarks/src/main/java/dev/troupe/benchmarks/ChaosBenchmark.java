package dev.troupe.benchmarks;

import dev.troupe.consistencytests.ChaosReport;
import dev.troupe.consistencytests.ChaosRun;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Simulates failures in a cluster for a long time; the exit code is 1 after a violation. */
@Command(
        name = "chaos",
        description = "Simulates failures in a new cluster while clients work, and checks what they saw.")
final class ChaosBenchmark implements Callable<Integer> {
    @Option(names = "--minutes", defaultValue = "10", description = "The duration. Default: ${DEFAULT-VALUE}.")
    private int minutes;

    @Option(names = "--nodes", defaultValue = "3", description = "The number of nodes. Default: ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(names = "--seed", description = "The seed of an earlier run, to repeat its faults.")
    private @Nullable Long seed;

    @Option(
            names = "--shared-database",
            description = "The nodes share one database, and do not replicate the journal.")
    private boolean sharedDatabase;

    @Override
    public Integer call() throws Exception {
        long chosen = seed == null ? new Random().nextLong() : seed;
        ChaosReport report = ChaosRun.run(
                new ChaosRun.Settings(nodes, Duration.ofMinutes(minutes), chosen, sharedDatabase), System.out::println);
        System.out.println("chaos seed=" + chosen + ' ' + report.line());
        return report.violations().isEmpty() ? 0 : 1;
    }
}
