package dev.troupe.client.command;

import dev.troupe.client.ca.RotationRun;
import dev.troupe.client.token.TimeToLive;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code troupe ca}. */
@Command(
        name = "ca",
        description = "Manages the cluster's certificate authority.",
        mixinStandardHelpOptions = true,
        subcommands = CaCommand.Rotate.class)
public final class CaCommand implements Callable<Integer> {
    private static final int USAGE = 2;

    @Override
    public Integer call() {
        System.err.println("troupe ca rotate [--pause]");
        return USAGE;
    }

    /** {@code troupe ca rotate}. */
    @Command(
            name = "rotate",
            description =
                    "Replaces the CA while the cluster runs. All certificates of the old one become invalid, also those of users."
                            + " Continues a rotation that was interrupted.",
            mixinStandardHelpOptions = true)
    static final class Rotate implements Callable<Integer> {
        @Mixin
        private ClusterOptions cluster = new ClusterOptions();

        @Option(
                names = "--pause",
                description = "Stops before the last step, while the certificates of both CAs are valid.")
        private boolean pause;

        @Option(
                names = "--timeout",
                paramLabel = "TIME",
                description = "How long each step waits for the nodes (default: ${DEFAULT-VALUE}).")
        private String timeout = "5m";

        @Override
        public Integer call() throws IOException, InterruptedException {
            Duration limit = TimeToLive.parse(timeout);
            new RotationRun(cluster.search(new LayoutOptions().layout()), limit, System.out::println).run(pause);
            return 0;
        }
    }
}
