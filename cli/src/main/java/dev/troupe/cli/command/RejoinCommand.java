package dev.troupe.cli.command;

import dev.troupe.apicommands.access.ServerAddress;
import dev.troupe.apicommands.command.LayoutOptions;
import dev.troupe.cli.join.Rejoining;
import dev.troupe.cli.preflight.Preflight;
import dev.troupe.cli.preflight.PreflightReport;
import dev.troupe.pki.BootstrapToken;
import dev.troupe.pki.PublicKeyHash;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe rejoin}. */
@Command(
        name = "rejoin",
        description = {
            "Joins this machine's node to its cluster again, or makes a worker a control node. Its pods, volumes and settings stay.",
            "A control node sets its journal aside, and copies the cluster's. The arguments are those that troupe token create"
                    + " --print-join-command prints."
        },
        mixinStandardHelpOptions = true)
public final class RejoinCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Mixin
    private LayoutOptions where = new LayoutOptions();

    @Parameters(paramLabel = "HOST:PORT", description = "The address of the cluster's API.")
    private String server = "";

    @Option(names = "--token", required = true, paramLabel = "TOKEN", description = "A token from troupe token create.")
    private String token = "";

    @Option(
            names = "--discovery-token-ca-cert-hash",
            required = true,
            split = ",",
            paramLabel = "sha256:HEX",
            description = "The hash of the public key of the cluster's CA.")
    private List<String> hashes = new ArrayList<>();

    @Option(
            names = "--control-plane",
            description = "The node is or becomes a control node; its token must allow that.")
    private boolean controlPlane;

    @Option(
            names = "--ignore-preflight-errors",
            split = ",",
            paramLabel = "CHECK",
            description = "Checks whose errors become warnings; all means all checks.")
    private List<String> ignored = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        ServerAddress address = ServerAddress.parse(server);
        BootstrapToken secret = BootstrapToken.parse(token);
        Rejoining node = new Rejoining(
                where.layout(),
                controlPlane,
                hashes.stream().map(PublicKeyHash::new).collect(Collectors.toSet()));
        NodeService service = new NodeService(where.layout());
        if (node.isControl()) {
            service.stop();
        } else if (controlPlane) {
            PreflightReport report =
                    Preflight.run(new Preflight.Purpose.Promotion(node.apiPort()), Set.copyOf(ignored));
            (report.ok() ? System.out : System.err).print(report.text());
            if (!report.ok()) {
                return 1;
            }
        }
        List<Path> former;
        try {
            former = node.run(address, secret, TIMEOUT, Instant.now());
        } catch (IOException | RuntimeException e) {
            service.resume();
            throw e;
        }
        System.out.println("This machine has joined again as a " + (controlPlane ? "control node" : "worker")
                + ", with its pods and volumes.");
        if (!former.isEmpty()) {
            System.out.println("Delete its former journal when troupe status shows the node up to date:");
            former.forEach(path -> System.out.println("  " + path));
        }
        service.restart();
        return 0;
    }
}
