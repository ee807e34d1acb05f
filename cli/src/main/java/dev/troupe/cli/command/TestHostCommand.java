package dev.troupe.cli.command;

import dev.troupe.cli.local.SimulatedNodeSize;
import dev.troupe.cli.local.TestClusters;
import dev.troupe.host.process.Installation;
import dev.troupe.testhost.ClusterKeeper;
import dev.troupe.testhost.HostRuns;
import dev.troupe.testhost.HostedCluster;
import dev.troupe.testhost.ReuseConditions;
import dev.troupe.testhost.RunDirectory;
import dev.troupe.testhost.RunMembers;
import dev.troupe.testhost.TestHost;
import dev.troupe.testhost.TestRun;
import dev.troupe.version.TroupeVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe test-host DIR}. It serves only the JUnit library of its own version. */
@Command(name = "test-host", hidden = true, description = "Keeps a cluster for the JUnit library.")
public final class TestHostCommand implements Callable<Integer> {
    @Parameters(paramLabel = "DIR", description = "The run's directory, which is removed at the end.")
    private Path directory = Path.of("");

    @Option(names = "--home", required = true, description = "What runs have in common.")
    private Path home = Path.of("");

    @Option(
            names = "--library",
            required = true,
            description = "The version of the JUnit library, which must be that of this program.")
    private String library = "";

    @Option(names = "--starter", required = true, description = "The process id of the first JVM of the tests.")
    private long starter;

    @Option(names = "--build", description = "The process id of the build, which may start further JVMs.")
    private @Nullable Long build;

    @Option(names = "--run", description = "The name of the first run, which all its JVMs give when they join.")
    private String runName = "";

    @Option(names = "--keep-entry", description = "Serves further runs for as long as this file exists.")
    private @Nullable Path keepEntry;

    @Option(names = "--keep-seconds", description = "How long it then waits for the second run.")
    private long keepSeconds;

    @Option(names = "--workers", description = "The number of workers.")
    private int workers;

    @Option(names = "--node-cpu", description = "The CPUs of each simulated node.")
    private String nodeCpu = "";

    @Option(names = "--node-memory", description = "The memory of each simulated node.")
    private String nodeMemory = "";

    @Option(names = "--containers", description = "Runs real containers.")
    private boolean containers;

    @Option(names = "--isolated", description = "As for troupe up.")
    private boolean isolated;

    @Option(names = "--node-disks", description = "As for troupe up.")
    private boolean nodeDisks;

    @Option(names = "--kubeconfig", description = "Uses this cluster, and starts none.")
    private @Nullable Path kubeconfig;

    @Option(names = "--remove", description = "Only removes what a killed host has left.")
    private boolean remove;

    @Override
    public Integer call() throws IOException, InterruptedException {
        RunDirectory run = new RunDirectory(
                directory, home, new TestClusters(nodeDisks, new SimulatedNodeSize(nodeCpu, nodeMemory)));
        if (remove) {
            run.removeIfAbandoned();
        } else {
            checkLibrary();
            int nodes = kubeconfig == null ? workers + 1 : 0;
            new TestHost(run, runs(), new ClusterKeeper(run, nodes, () -> start(run))).serve();
        }
        return 0;
    }

    private HostRuns runs() throws IOException {
        RunMembers members = new RunMembers(starter, Optional.ofNullable(build));
        Optional<ReuseConditions> terms = keepEntry == null
                ? Optional.empty()
                : Optional.of(new ReuseConditions(keepEntry, Installation.current()::program));
        return new HostRuns(
                new TestRun(runName, members, Duration.ofSeconds(keepSeconds)), terms, InstantSource.system());
    }

    private void checkLibrary() {
        String own = TroupeVersion.TEXT.split("\\+", -1)[0];
        if (!library.equals(own)) {
            throw new IllegalArgumentException(
                    "troupe-junit " + library + " cannot use Troupe " + own + "; use the same version of both");
        }
    }

    private HostedCluster start(RunDirectory run) throws IOException, InterruptedException {
        if (kubeconfig != null) {
            return HostedCluster.existing(kubeconfig, run.clusters());
        }
        if (!containers) {
            return HostedCluster.simulated(run, workers);
        }
        HostCheck.check("containerd").forEach(System.err::println);
        return HostedCluster.withContainers(run, workers, isolated);
    }
}
