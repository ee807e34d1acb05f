package dev.troupe.cli.command;

import dev.troupe.api.IpFamily;
import dev.troupe.api.IpRanges;
import dev.troupe.apicommands.access.ServerAddress;
import dev.troupe.apicommands.token.TimeToLive;
import dev.troupe.cli.join.NodeJoiner;
import dev.troupe.cli.join.NodeSettings;
import dev.troupe.cli.preflight.RangeChecks;
import dev.troupe.pki.BootstrapToken;
import dev.troupe.pki.PublicKeyHash;
import dev.troupe.protocol.join.JoinRequest;
import dev.troupe.protocol.join.NodeCredentials;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code troupe join}. */
@Command(
        name = "join",
        description = "Adds this machine to a cluster.",
        mixinStandardHelpOptions = true,
        preprocessor = OptionsFile.class)
public final class JoinCommand implements Callable<Integer> {
    @Mixin
    private MachineOptions machine = new MachineOptions();

    @Parameters(paramLabel = "HOST:PORT", description = "The address of the cluster's API.")
    private String server = "";

    @Option(
            names = {"--token", "--tls-bootstrap-token"},
            paramLabel = "TOKEN",
            description = "The bootstrap token that init or token create printed.")
    private String token = "";

    @Option(
            names = "--discovery-token-ca-cert-hash",
            required = true,
            split = ",",
            paramLabel = "sha256:HEX",
            description = "The hash of the public key of the cluster's CA.")
    private List<String> hashes = new ArrayList<>();

    @Option(
            names = "--discovery-timeout",
            paramLabel = "DURATION",
            defaultValue = "1m",
            description = "How long to wait for a cluster that does not answer yet (default: ${DEFAULT-VALUE}).")
    private String timeout = "1m";

    @Option(names = "--control-plane", description = "Makes the machine a control node; its token must allow that.")
    private boolean controlPlane;

    @Option(
            names = "--certificate-key",
            paramLabel = "KEY",
            description = "Not supported: use a token from token create --control-plane.")
    private String certificateKey = "";

    @Option(
            names = "--discovery-token-unsafe-skip-ca-verification",
            description = "Not supported: the cluster's identity must be verified.")
    private boolean skipVerification;

    @Spec
    private @Nullable CommandSpec command;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (token.isEmpty()) {
            // Picocli would name the longer of the two names, which the documentation does not.
            throw new CommandLine.ParameterException(
                    Objects.requireNonNull(command).commandLine(), "Missing required option: '--token=TOKEN'");
        }
        NodeSettings.Machine wanted =
                machine.machine(roles(), ServerAddress.parse(server).family().orElse(IpFamily.V4));
        if (!certificateKey.isEmpty() || skipVerification) {
            throw new IllegalArgumentException(
                    "--certificate-key and --discovery-token-unsafe-skip-ca-verification are not supported: a control"
                            + " node joins with a token from `troupe token create --control-plane`, and every machine"
                            + " needs the hash of the cluster's CA");
        }
        NodeJoiner joining = new NodeJoiner(
                wanted,
                ServerAddress.parse(server),
                BootstrapToken.parse(token),
                hashes.stream().map(PublicKeyHash::new).collect(Collectors.toSet()),
                TimeToLive.parse(timeout));
        List<Path> files = joining.files();
        if (!machine.passes(wanted, files, List.of())) {
            return 1;
        }
        if (machine.dryRun()) {
            files.forEach(file -> System.out.println("[dryrun] Would write " + file));
            return 0;
        }
        NodeCredentials admission = joining.run(Instant.now());
        if (wanted.runsContainers()) {
            IpRanges pods = IpRanges.parse(admission.network().podCidr());
            IpRanges services = IpRanges.parse(admission.network().serviceCidr());
            new RangeChecks(wanted.config(), pods, services)
                    .warnings()
                    .forEach(warning -> System.err.println("warning: " + warning));
        }
        System.out.printf("""

                This machine is set up as the node %s with the pods %s. Start it:

                  systemctl enable --now troupe

                Run 'kubectl get nodes' on a control node to see it join.
                """, wanted.name(), admission.podSubnet());
        NodeCredentials.Control control = admission.control();
        if (control != null && control.members().size() % 2 == 1) {
            System.out.println(
                    "This control node gets a copy of the journal, but adds no safety yet: the cluster survives"
                            + " the loss of one of three, or of two of five.");
        }
        return 0;
    }

    private List<String> roles() {
        List<String> roles = machine.roles();
        if (roles.isEmpty()) {
            return controlPlane ? List.of(JoinRequest.CONTROL, JoinRequest.WORKER) : List.of(JoinRequest.WORKER);
        }
        if (roles.contains(JoinRequest.CONTROL) != controlPlane) {
            throw new IllegalArgumentException("--role control and --control-plane go together");
        }
        return roles;
    }
}
