package dev.troupe.benchmarks.operations;

import dev.troupe.api.Failures;
import dev.troupe.benchmarks.measure.Waiting;
import dev.troupe.benchmarks.operations.OperatorSteps.Step;
import dev.troupe.consistencytests.machine.MachineLimits;
import dev.troupe.consistencytests.machine.MachineSystem;
import dev.troupe.consistencytests.machine.Machines;
import dev.troupe.consistencytests.machine.TestMachine;
import dev.troupe.host.network.NetworkNamespace;
import dev.troupe.host.process.Subprocess;
import dev.troupe.kubectl.KubectlProgram;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./troupe bench operations}. The exit code is 1 if a step cannot be completed. */
@Command(
        name = "operations",
        description = "Shows what the users of a site and a database see while three control nodes are operated.")
public final class OperationsBenchmark implements Callable<Integer> {
    private static final String ROW =
            "| %-16s | %-4s | %-6s | %-4s | %-17s | %-17s | %-17s | %-17s | %-17s | %-21s | %-4s | %s |%n";
    private static final String COLUMNS =
            "step,node,time,load,new connections,kept alive,download,WebSocket,commits,longest commit (rest),lost,remark";

    @Option(names = "--package", paramLabel = "DEB", description = "The package to install on new machines.")
    private @Nullable Path deb;

    @Option(names = "--upgrade-to", paramLabel = "DEB", description = "The package for the steps upgrade and rollback.")
    private @Nullable Path upgrade;

    @Option(
            names = "--steps",
            split = ",",
            paramLabel = "STEP",
            description = "Of ${COMPLETION-CANDIDATES}. Default: all that the other options allow, except rollback.")
    private List<Step> steps = new ArrayList<>();

    @Option(names = "--database-gb", description = "The database's size, or 0 for none. Default: ${DEFAULT-VALUE}.")
    private double gigabytes = 3;

    @Option(
            names = "--age",
            paramLabel = "MINUTES",
            description = "Uses small machines, and first gives them a month's work in this time.")
    private int ageMinutes;

    @Option(names = "--dir", description = "For the log and the machines' disks. Default: ${DEFAULT-VALUE}.")
    private Path directory = Path.of("/var/lib/troupe-operations");

    @Option(names = "--keep", description = "Leaves the machines running, for the next run with the same --dir.")
    private boolean keep;

    @Option(names = "--remove", description = "Only removes the machines that --keep has left.")
    private boolean remove;

    private boolean hasFailed;

    @Override
    public Integer call() throws IOException, InterruptedException, SQLException {
        Path disks = Files.createDirectories(directory).toRealPath().resolve("troupe-disks");
        check(disks);
        KubectlProgram.matching(); // may need the network, which this thread leaves
        Path logFile = directory.resolve("operations.log");
        System.err.println("bench: actions and failures are logged in " + logFile);
        Machines machines =
                new Machines(MachineSystem.chosen(), 3, disks, ageMinutes > 0 ? Ageing.LIMITS : MachineLimits.NONE);
        try (var log = new PrintStream(new FileOutputStream(logFile.toFile(), true), true, StandardCharsets.UTF_8)) {
            if (!remove) {
                run(new OperatedCluster(machines, log));
            }
        } finally {
            if (!keep) {
                boolean _ = Thread.interrupted(); // the removal must also run after a signal
                machines.close();
            }
        }
        return hasFailed ? 1 : 0;
    }

    private void check(Path disks) {
        if (deb == null && !Files.exists(disks)) {
            throw new IllegalArgumentException(directory + " has no machines, and new ones need --package");
        }
        if (deb != null && Files.exists(disks)) {
            throw new IllegalArgumentException(
                    directory + " has machines already; use them without --package, or --remove them");
        }
        for (Path file : Arrays.asList(deb, upgrade)) {
            if (file != null && !Files.isRegularFile(file)) {
                throw new IllegalArgumentException("there is no file " + file);
            }
        }
        if (!steps.stream().allMatch(this::isPossible)) {
            throw new IllegalArgumentException(
                    "age needs --age, upgrade and rollback need --upgrade-to, and the steps for volumes need a database");
        }
    }

    private boolean isPossible(Step step) {
        return switch (step) {
            case AGE -> ageMinutes > 0;
            case UPGRADE, ROLLBACK -> upgrade != null;
            default -> gigabytes > 0 || !step.needsDatabase();
        };
    }

    private void run(OperatedCluster cluster) throws IOException, InterruptedException, SQLException {
        NetworkNamespace.enter("/run/netns/" + cluster.machines().lan());
        // Downloads and commits wait for a slow server, but must notice a dead one.
        for (String setting : List.of("keepalive_time=2", "keepalive_intvl=1", "keepalive_probes=3", "retries2=5")) {
            Subprocess.output("ip", "netns", "exec", cluster.machines().lan(), "sysctl", "net.ipv4.tcp_" + setting);
        }
        Ageing ageing = new Ageing(cluster, Duration.ofMinutes(ageMinutes), directory.resolve("age.txt"));
        cluster.install(deb, ageMinutes > 0 ? ageing.prepare() : "");
        String address = cluster.deploySite();
        CommitRecorder database = gigabytes > 0 ? cluster.deployDatabase(gigabytes) : null;
        cluster.awaitHealthy();
        System.out.println(cluster.shell(cluster.running(), "troupe --version") + ", site at " + address);
        System.out.println("Each client shows its failed and total attempts, and its longest outage.");
        System.out.printf(ROW, (Object[]) COLUMNS.split(","));
        OperatorSteps operator = new OperatorSteps(cluster, new DatabaseCopies(cluster), ageing, address, upgrade);
        List<Step> chosen = steps.isEmpty()
                ? Stream.of(Step.values())
                        .filter(step -> step != Step.ROLLBACK && isPossible(step))
                        .toList()
                : steps;
        try (SiteVisitor visitor = new SiteVisitor(address, cluster.certificate(), cluster.log());
                UserTraffic traffic = new UserTraffic(visitor, database, cluster.log())) {
            traffic.awaitSuccess();
            if (chosen.getFirst() != Step.REST) {
                measure(Step.REST, operator, traffic);
            }
            for (Step step : chosen) {
                try (AutoCloseable _ = () -> operator.cleanUp(step)) {
                    measure(step, operator, traffic);
                } catch (InterruptedException e) {
                    throw e;
                } catch (Exception e) {
                    if (Thread.interrupted()) {
                        throw new InterruptedException(Failures.text(e));
                    }
                    hasFailed = true;
                    System.err.println("bench: the step " + step + " has failed: " + Failures.text(e));
                    e.printStackTrace(cluster.log());
                }
            }
        }
    }

    private static void measure(Step step, OperatorSteps operator, UserTraffic traffic)
            throws IOException, InterruptedException, SQLException {
        if (step.needsDatabase()) {
            operator.prepare(step);
            traffic.awaitSuccess();
        }
        TestMachine target = operator.target(step);
        operator.cluster().note("step " + step + " begins");
        traffic.reset();
        long began = System.nanoTime();
        List<Object> cells = new ArrayList<>(List.of(step, target.name()));
        String remark = "failed";
        try {
            double seconds;
            try {
                operator.perform(step, target);
                seconds = Waiting.secondsSince(began);
                operator.cluster().awaitHealthy();
                traffic.awaitSuccess();
            } finally {
                cells.add(Math.round(Waiting.secondsSince(began)) + " s");
                cells.add(
                        Math.round(ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage()));
                cells.addAll(traffic.take(step == Step.REST));
            }
            remark = operator.check(step, target, seconds);
        } finally {
            cells.add(remark);
            System.out.printf(ROW, cells.toArray());
            operator.cluster().log().printf(ROW, cells.toArray());
        }
    }
}
