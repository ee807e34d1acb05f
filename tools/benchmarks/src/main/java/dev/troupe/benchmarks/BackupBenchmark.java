package dev.troupe.benchmarks;

import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.measure.PairedMeasurement;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares the first backup of a volume with restic alone. Each backup has new data, and the first round creates both repositories. */
@Command(name = "backup", description = "Megabytes per second of a volume's first backup, and of restic alone.")
final class BackupBenchmark implements Callable<Integer> {
    private static final String START = """
            mkdir target
            JAVA_TOOL_OPTIONS="${JAVA_TOOL_OPTIONS-} -Dtroupe.backup.place=$PWD/target" $troupe up --isolated --dir $cluster
            """;

    /** A backup is complete when it has its file in {@code volumes-complete}. Asking the cluster would load the machine. */
    private static final String BACK_UP = """
            complete() { find target -path '*/volumes-complete/*' -regex '.*/[0-9a-f-]*'; }
            before=$(complete)
            $kubectl annotate --overwrite pvc $claim local.troupe.dev/backup=24h
            while [ "$(complete)" = "$before" ]; do sleep 0.2; done
            """;

    @Option(names = "-n", defaultValue = "1000", description = "The megabytes of data in the volume.")
    private int megabytes;

    @Option(names = "--rounds", defaultValue = "3", description = "How often both run, in turns.")
    private int rounds;

    @Override
    public Integer call() throws Exception {
        try (ClusterShell shell = new ClusterShell(megabytes)) {
            shell.set("cluster", BenchCluster.freshDirectory().root());
            shell.set("KUBECONFIG", shell.run("echo $cluster/kubeconfig"));
            shell.set("RESTIC_REPOSITORY", "alone");
            shell.set("RESTIC_PASSWORD", "bench");
            try {
                shell.run(START);
                PairedMeasurement rates = PairedMeasurement.inTurns(rounds, () -> backUp(shell), () -> alone(shell));
                System.out.println("backup " + rates.line("MB/s"));
            } finally {
                shell.run("$troupe down --purge --dir $cluster");
            }
        }
        return 0;
    }

    private static double backUp(ClusterShell shell) throws IOException {
        shell.set("claim", shell.newClaim());
        shell.renewFile();
        shell.run("tar -C source -c . | $troupe volume import pvc/$claim");
        return shell.rate(BACK_UP);
    }

    /** restic has its defaults, and so it uses all cores. */
    private static double alone(ClusterShell shell) throws IOException {
        shell.renewFile();
        return shell.rate("[ -d alone ] || restic init; restic backup --no-cache source");
    }
}
