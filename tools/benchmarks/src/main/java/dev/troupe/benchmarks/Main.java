package dev.troupe.benchmarks;

import dev.troupe.api.Failures;
import dev.troupe.benchmarks.operations.OperationsBenchmark;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command line of {@code ./troupe bench}. */
@Command(
        name = "bench",
        description = "Measures a cluster; each benchmark prints one line of figures.",
        mixinStandardHelpOptions = true,
        scope = CommandLine.ScopeType.INHERIT,
        subcommands = {
            ApiBenchmark.class,
            CompareBenchmark.class,
            DifferencesBenchmark.class,
            ScaleBenchmark.class,
            KillBenchmark.class,
            RolloutBenchmark.class,
            HistoryBenchmark.class,
            JvmsBenchmark.class,
            VolumePoolBenchmark.class,
            StreamsBenchmark.class,
            BackupBenchmark.class,
            ServicesBenchmark.class,
            DnsBenchmark.class,
            OperationsBenchmark.class,
            ChaosBenchmark.class,
            ChaosCostBenchmark.class,
            PowerCutsBenchmark.class,
            OverlayBenchmark.class,
            StartBenchmark.class,
            UpBenchmark.class,
            CommandsBenchmark.class,
            JUnitBenchmark.class,
            IngressBenchmark.class,
            MemoryBenchmark.class,
            CrowdBenchmark.class
        })
public final class Main implements Runnable {
    private static final int CLEANUP_MINUTES = 2;

    private Main() {}

    /** Runs one benchmark. */
    public static void main(String[] arguments) {
        CommandLine commandLine = new CommandLine(new Main())
                .setExecutionExceptionHandler((failure, command, parsed) -> {
                    command.getErr().println("bench: " + Failures.text(failure));
                    return 1;
                });
        Thread benchmark = Thread.currentThread();
        CountDownLatch ended = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> interrupt(benchmark, ended), "bench-stop"));
        int code;
        try {
            code = commandLine.execute(arguments);
        } finally {
            ended.countDown();
        }
        System.exit(code);
    }

    /** After a signal, the benchmark gets the time to remove its cluster. */
    private static void interrupt(Thread benchmark, CountDownLatch ended) {
        if (ended.getCount() > 0) {
            System.err.println("bench: interrupted; removing the cluster");
            benchmark.interrupt();
            try {
                if (!ended.await(CLEANUP_MINUTES, TimeUnit.MINUTES)) {
                    System.err.println("bench: a cluster may be left; remove it with troupe down --purge --dir DIR");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void run() {
        CommandLine.usage(this, System.out);
    }
}
