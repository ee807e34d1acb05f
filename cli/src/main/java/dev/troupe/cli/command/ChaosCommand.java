package dev.troupe.cli.command;

import dev.troupe.cli.chaos.ChaosPlan;
import dev.troupe.cli.chaos.ChaosRepair;
import dev.troupe.cli.chaos.ChaosServer;
import dev.troupe.cli.chaos.ChaosSession;
import dev.troupe.cli.chaos.ChaosTarget;
import dev.troupe.cli.chaos.LocalTarget;
import dev.troupe.cli.chaos.MachineTarget;
import dev.troupe.cli.chaos.PlanFile;
import dev.troupe.cli.chaos.RunReport;
import dev.troupe.cli.client.ClientArchive;
import dev.troupe.cli.local.ClusterDirectory;
import dev.troupe.host.terminal.TerminalStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe chaos}. */
@Command(
        name = "chaos",
        description = "Breaks parts of a cluster by a plan, and reports what clients saw.",
        subcommands = {ChaosCommand.Run.class, ChaosCommand.Serve.class, ChaosCommand.Stop.class})
public final class ChaosCommand implements Callable<Integer> {
    private static final int USAGE = 2;

    @Override
    public Integer call() {
        System.err.println("troupe chaos run FILE\ntroupe chaos serve\ntroupe chaos stop");
        return USAGE;
    }

    /** {@code troupe chaos run}. */
    @Command(
            name = "run",
            description = {
                "Runs a plan, repairs everything, and reports what clients saw meanwhile.",
                "Ctrl-C, and for a local cluster troupe chaos stop, end it early; then everything is repaired, too.",
                "Nodes on machines take faults only if their setting troupe.chaos.enabled is true."
            })
    public static final class Run implements Callable<Integer> {
        @Mixin
        private ClusterOptions cluster = new ClusterOptions();

        @Parameters(paramLabel = "FILE", description = "The plan, in YAML.")
        private Path file = Path.of("");

        @Option(
                names = "--force",
                description = "Allows a plan to break the majority of the control nodes, or the database.")
        private boolean force;

        @Override
        public Integer call() throws IOException, InterruptedException {
            ChaosPlan plan = PlanFile.read(file);
            Consumer<String> say = TerminalStream.messages(System.err);
            Optional<ClusterDirectory> local = cluster.local(new LayoutOptions().layout());
            if (local.isPresent()) {
                ClientArchive.refuse("troupe chaos run in a local cluster");
            }
            ChaosTarget target =
                    local.isPresent() ? LocalTarget.in(local.get(), say) : MachineTarget.of(cluster.credentials(), say);
            RunReport report = ChaosSession.prepare(target, plan, force, say).run();
            report.lines().forEach(TerminalStream.messages(System.out));
            return report.isGood() ? 0 : 1;
        }
    }

    /** {@code troupe chaos serve}. */
    @Command(
            name = "serve",
            description = {
                "Runs the plans that the API contains as objects of the kind ChaosRun, one at a time, until Ctrl-C.",
                "It creates the kind."
            })
    public static final class Serve implements Callable<Integer> {
        @Mixin
        private DirectoryOption where = new DirectoryOption();

        @Override
        public Integer call() throws IOException, InterruptedException {
            new ChaosServer(where.directory(), TerminalStream.messages(System.err)).serve();
            return 0;
        }
    }

    /** {@code troupe chaos stop}. */
    @Command(name = "stop", description = "Ends a run in a local cluster, and returns when everything is repaired.")
    public static final class Stop implements Callable<Integer> {
        @Mixin
        private DirectoryOption where = new DirectoryOption();

        @Option(
                names = "--left-by",
                paramLabel = "RUN",
                hidden = true,
                description = "Only repairs what this run has left when it was killed.")
        private @Nullable String run;

        @Override
        public Integer call() throws IOException, InterruptedException {
            ChaosRepair repair = new ChaosRepair(where.directory(), TerminalStream.messages(System.err));
            if (run != null) {
                repair.repairAfter(run);
                return 0;
            }
            boolean stopped = repair.stop();
            System.out.println(stopped ? "everything is repaired" : "nothing runs, and nothing is broken");
            return 0;
        }
    }
}
