package dev.troupe.cli.join;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.apicommands.access.NodeDirectories;
import dev.troupe.apicommands.access.ServerAddress;
import dev.troupe.apicommands.token.JoinCommandLine;
import dev.troupe.apicommands.token.TimeToLive;
import dev.troupe.cluster.join.InitialBootstrapTokens;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.pki.BootstrapToken;
import dev.troupe.pki.BootstrapTokenSecret;
import dev.troupe.pki.Kubeconfig;
import dev.troupe.pki.NodeIdentity;
import dev.troupe.pki.Pki;
import dev.troupe.pki.PublicKeyHash;
import dev.troupe.protocol.join.NodeCredentials;
import dev.troupe.protocol.network.ClusterNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Makes a machine the first node of a new cluster. */
public final class Initialization {
    /** How long a token for control nodes is valid; kubeadm's uploaded certificates have the same lifetime. */
    static final Duration CONTROL_TOKEN_LIFE = Duration.ofHours(2);

    private static final String CLUSTER = "troupe";

    private final Options options;
    private final int number;
    private final Config inherited;

    public Initialization(Options options) {
        this(options, 1, ConfigFactory.empty());
    }

    /**
     * For a cluster from a backup.
     *
     * @param number of the node's part of the pod network
     * @param inherited further settings for the node
     */
    Initialization(Options options, int number, Config inherited) {
        this.options = options;
        this.number = number;
        this.inherited = inherited;
    }

    /**
     * The options of {@code troupe init}.
     *
     * @param ranges the addresses of pods and Services
     * @param overlay VNI and UDP port of the pod network
     * @param endpoint a name or address for the API that does not depend on a single control node
     * @param announced whether the control nodes announce the endpoint's address
     * @param certificateNames further names in the API's certificate
     * @param token the token for workers; a random one if it is missing
     * @param tokenLife zero for no end
     * @param controlToken whether to create a token for control nodes too
     */
    public record Options(
            NodeSettings.Machine machine,
            ClusterNetwork ranges,
            NodeCredentials.Overlay overlay,
            Optional<ServerAddress> endpoint,
            boolean announced,
            List<String> certificateNames,
            NodeSettings.Database database,
            @Nullable BootstrapToken token,
            Duration tokenLife,
            boolean controlToken) {
        public Options {
            if (!machine.control()) {
                throw new IllegalArgumentException("the first node of a cluster must have the role control");
            }
            machine.require(ranges.pods().toString(), ranges.services().toString());
            boolean encrypts = ranges.encryption() != ClusterNetwork.Encryption.NONE;
            EncryptionCheck.require(machine.config(), true, encrypts);
            UdpPortCheck.require(machine.config(), overlay, encrypts);
            if (announced) {
                checkAnnounced(machine.address(), machine.apiPort(), endpoint.orElse(null));
            }
            certificateNames = List.copyOf(certificateNames);
        }
    }

    static void checkAnnounced(String address, int apiPort, @Nullable ServerAddress endpoint) {
        IpFamily family = IpFamily.of(IpAddress.parse(address));
        boolean fits = endpoint != null
                && endpoint.family().equals(Optional.of(family))
                && !endpoint.host().equals(address)
                && endpoint.port() == apiPort;
        if (!fits) {
            throw new IllegalArgumentException("--announce-endpoint needs --control-plane-endpoint with an "
                    + family.apiName() + " address of the nodes' own network that no machine has, and the port "
                    + apiPort + ", not " + (endpoint == null ? "none" : endpoint));
        }
    }

    /**
     * The result.
     *
     * @param server the address of the API
     * @param workerCommand joins a worker
     * @param controlCommand joins a control node, if that token was requested
     */
    public record Made(ServerAddress server, String workerCommand, Optional<String> controlCommand) {}

    /** The node's configuration. */
    NodeSettings settings() {
        List<String> names = new ArrayList<>(options.certificateNames());
        options.endpoint().map(ServerAddress::host).ifPresent(names::add);
        names.add(options.ranges().services().primary().address(1).toString()); // of the Service kubernetes
        return new NodeSettings(
                options.machine(),
                options.ranges().podRanges().getFirst().subnet(number).toString(),
                NodeCredentials.Network.of(
                        options.ranges(),
                        options.overlay(),
                        options.endpoint().map(ServerAddress::toString).orElse(""),
                        options.announced(),
                        names.stream().distinct().toList()),
                List.of(),
                options.database());
    }

    /** The files that will be written, for a dry run. */
    public List<Path> files() {
        NodeDirectories layout = options.machine().layout();
        List<Path> files = new ArrayList<>(List.of(layout.nodeConf(), layout.adminConf(), layout.firstTokens()));
        for (String name : List.of("ca", "server", "admin", "node")) {
            files.add(layout.pki().resolve(name + ".crt"));
            files.add(layout.pki().resolve(name + ".key"));
        }
        return files;
    }

    /** Writes all files. */
    public Made run(Instant now) throws IOException {
        NodeDirectories layout = options.machine().layout();
        DurableFiles.createDirectories(layout.config());
        Pki pki = Pki.open(
                layout.pki(),
                List.of(options.machine().address()),
                List.of(options.machine().name()),
                now);
        NodeIdentity.open(
                layout.pki(),
                pki.authority(),
                options.machine().name(),
                List.of(options.machine().address()),
                NodeIdentity.Role.CONTROL,
                now);
        ServerAddress server = options.endpoint()
                .orElseGet(() -> new ServerAddress(
                        options.machine().address(), options.machine().apiPort()));
        Kubeconfig.write(layout.adminConf(), CLUSTER, server.uri("").toString(), pki);
        settings().write(inherited);
        return tokens(layout, server, PublicKeyHash.of(pki.authority().self().certificate()), now);
    }

    private Made tokens(NodeDirectories layout, ServerAddress server, PublicKeyHash authority, Instant now)
            throws IOException {
        BootstrapToken worker = options.token() == null ? BootstrapToken.random() : options.token();
        List<BootstrapTokenSecret> tokens = new ArrayList<>(List.of(new BootstrapTokenSecret(
                worker,
                "The token that troupe init made.",
                TimeToLive.end(options.tokenLife(), now),
                List.of(BootstrapTokenSecret.AUTHENTICATION, "signing"),
                List.of(BootstrapTokenSecret.NODE_GROUP))));
        Optional<String> controlCommand = Optional.empty();
        if (options.controlToken()) {
            BootstrapToken control = BootstrapToken.random();
            tokens.add(new BootstrapTokenSecret(
                    control,
                    "The token for control nodes that troupe init made.",
                    TimeToLive.end(CONTROL_TOKEN_LIFE, now),
                    List.of(BootstrapTokenSecret.AUTHENTICATION),
                    List.of(BootstrapTokenSecret.NODE_GROUP, BootstrapTokenSecret.CONTROL_GROUP)));
            controlCommand = Optional.of(JoinCommandLine.text(server, control, authority, true));
        }
        InitialBootstrapTokens.write(layout.firstTokens(), tokens);
        return new Made(server, JoinCommandLine.text(server, worker, authority, false), controlCommand);
    }
}
