package dev.troupe.cli.command;

import dev.troupe.apicommands.access.ServerAddress;
import dev.troupe.apicommands.command.LayoutOptions;
import dev.troupe.cli.join.EndpointChange;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe change-endpoint}. */
@Command(
        name = "change-endpoint",
        description =
                "Gives the API of a running cluster an address that survives a failure, and restarts the control nodes in turn.",
        mixinStandardHelpOptions = true)
public final class ChangeEndpointCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    @Mixin
    private LayoutOptions where = new LayoutOptions();

    @Parameters(paramLabel = "HOST[:PORT]", description = "As --control-plane-endpoint of init.")
    private String endpoint = "";

    @Option(
            names = "--announce-endpoint",
            description =
                    "The endpoint is a free address in the nodes' own network, which one control node at a time has.")
    private boolean announced;

    @Override
    public Integer call() throws IOException, InterruptedException {
        boolean isWell = new EndpointChange(where.layout(), System.out::println)
                .run(ServerAddress.parse(endpoint), announced, TIMEOUT);
        System.out.println(
                "Workers learn the endpoint by themselves. Replace the address in your copies of admin.conf.");
        return isWell ? 0 : 1;
    }
}
