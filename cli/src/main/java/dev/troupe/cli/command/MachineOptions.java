package dev.troupe.cli.command;

import com.typesafe.config.ConfigUtil;
import dev.troupe.admission.NodeLabels;
import dev.troupe.api.Failures;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.apicommands.access.NodeDirectories;
import dev.troupe.apicommands.command.LayoutOptions;
import dev.troupe.cli.join.NodeSettings;
import dev.troupe.cli.join.Reset;
import dev.troupe.cli.preflight.Check;
import dev.troupe.cli.preflight.Preflight;
import dev.troupe.cli.preflight.PreflightReport;
import dev.troupe.cli.preflight.RuntimeChecks;
import dev.troupe.host.network.HostAddress;
import dev.troupe.node.adapter.CriSettings;
import dev.troupe.node.plan.node.NodeTaint;
import dev.troupe.protocol.join.JoinRequest;
import dev.troupe.vxlan.OverlaySettings.VtepChoice;
import dev.troupe.vxlan.adapter.MachineNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code init} and {@code join} for the machine. */
public final class MachineOptions {
    @Mixin
    private LayoutOptions where = new LayoutOptions();

    @Option(names = "--node-name", paramLabel = "NAME", description = "The node's name (default: the host's name).")
    private String name = "";

    @Option(
            names = "--apiserver-advertise-address",
            paramLabel = "ADDRESS",
            description = "The address at which others reach this machine (default: the address of the default route).")
    private String address = "";

    @Option(
            names = "--node-ip",
            split = ",",
            paramLabel = "ADDRESS",
            description =
                    "The node's address, or one of each family; other nodes use the first (default: the advertised"
                            + " one, and in a cluster with both families another one of the same network device).")
    private List<String> nodeIps = new ArrayList<>();

    @Option(
            names = "--node-external-ip",
            split = ",",
            paramLabel = "ADDRESS",
            description =
                    "The address at which clients outside reach this machine, as behind NAT, or one of each family."
                            + " Ingresses and load balancers show it.")
    private List<String> externalIps = new ArrayList<>();

    @Option(
            names = "--apiserver-bind-port",
            paramLabel = "PORT",
            defaultValue = "6443",
            description = "The port on which this node serves the API (default: ${DEFAULT-VALUE}).")
    private int apiPort;

    @Option(
            names = "--role",
            split = ",",
            paramLabel = "ROLE",
            description = "The node's roles: control, worker or both.")
    private List<String> roles = new ArrayList<>();

    @Option(names = "--node-labels", split = ",", paramLabel = "KEY=VALUE", description = "Labels of the node.")
    private List<String> labels = new ArrayList<>();

    @Option(
            names = "--register-with-taints",
            split = ",",
            paramLabel = "KEY=VALUE:EFFECT",
            description = "The initial taints of the node.")
    private List<String> taints = new ArrayList<>();

    @Option(
            names = "--ignore-preflight-errors",
            split = ",",
            paramLabel = "CHECK",
            description = "Checks whose errors become warnings; all means all checks.")
    private List<String> ignored = new ArrayList<>();

    @Option(names = "--dry-run", description = "Only checks, and prints what would be written.")
    private boolean dryRun;

    @Option(names = "--runtime", hidden = true, defaultValue = "containerd")
    private String runtime = "containerd";

    @Option(
            names = "--vtep",
            paramLabel = "WHO",
            defaultValue = "auto",
            description = "What forwards packets between nodes: kernel, user (Troupe itself, slower), or auto: the"
                    + " kernel if it supports VXLAN (default: ${DEFAULT-VALUE}).")
    private String vtep = "auto";

    @Option(
            names = "--site",
            paramLabel = "NAME",
            description =
                    "In an encrypted cluster: a name for this worker's network, if it is behind NAT or not that of"
                            + " the control nodes.")
    private String site = "";

    @Option(
            names = "--external-endpoint",
            paramLabel = "ADDRESS:PORT",
            description = "In an encrypted cluster: where nodes of other sites reach this node's UDP port 51820.")
    private String externalEndpoint = "";

    @Option(
            names = "--cri-socket",
            paramLabel = "PATH",
            description =
                    "The socket of this machine's CRI-O or containerd, such as unix:///run/crio/crio.sock (default: the node runs a"
                            + " containerd of its own).")
    private String criSocket = "";

    /** {@link OptionsFile} reads it. */
    @Option(
            names = OptionsFile.OPTION,
            paramLabel = "FILE",
            description =
                    "A YAML file with options, by their names without dashes. Those on the command line come first.")
    private String optionsFile = "";

    @Option(names = OptionsFile.SETTING, hidden = true)
    private List<String> settingsOfFile = new ArrayList<>();

    @Option(
            names = "--set",
            paramLabel = "SETTING=VALUE",
            description = "A line to add to node.conf, such as troupe.node.max-pods=200; can be repeated.")
    private List<String> settings = new ArrayList<>();

    boolean dryRun() {
        return dryRun;
    }

    List<String> roles() {
        return roles;
    }

    /** @param preferred the family, if no address is given and the machine has a default route for both */
    String address(IpFamily preferred) {
        List<String> given = givenAddresses();
        return given.isEmpty() ? HostAddress.ofDefaultRoute(preferred, IpFamily.V4, IpFamily.V6) : given.getFirst();
    }

    NodeDirectories layout() {
        return where.layout();
    }

    /**
     * @param actualRoles the node's roles, with all options considered
     * @param preferred the family of its address, if none is given and the machine has both
     */
    NodeSettings.Machine machine(List<String> actualRoles, IpFamily preferred) {
        if (!Set.of(JoinRequest.CONTROL, JoinRequest.WORKER).containsAll(actualRoles)) {
            throw new IllegalArgumentException(
                    "--role " + String.join(",", actualRoles) + ": must be control or worker");
        }
        String advertised = address(preferred);
        MachineNetwork.requireMtu(advertised);
        List<String> allTaints = new ArrayList<>(taints);
        allTaints.forEach(NodeTaint::parse);
        if (!actualRoles.contains(JoinRequest.WORKER) && taints.isEmpty()) {
            allTaints.add("node-role.kubernetes.io/control-plane:NoSchedule");
        }
        NodeSettings.Machine machine = new NodeSettings.Machine(
                where.layout(),
                name.isEmpty() ? HostAddress.hostName() : name,
                advertised,
                apiPort,
                List.copyOf(new LinkedHashSet<>(actualRoles)),
                labels(actualRoles.contains(JoinRequest.CONTROL)),
                allTaints,
                runtime,
                VtepChoice.parse(vtep),
                addedSettings());
        try {
            machine.check(warning -> System.err.println("warning: " + withOrigin(warning, machine.added())));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(withOrigin(Failures.text(e), machine.added()), e);
        }
        return machine;
    }

    /** The parser knows all added settings as lines of {@code --set}, also those from the file of options. */
    private String withOrigin(String message, List<String> added) {
        List<String> owners = added.stream()
                .flatMap(setting -> setting.lines().map(line -> setting))
                .toList();
        return Pattern.compile("--set: (?:line )?(\\d+)(?:-\\d+)?")
                .matcher(message)
                .replaceAll(place -> {
                    String setting = owners.get(Math.min(Integer.parseInt(place.group(1)), owners.size()) - 1);
                    return Matcher.quoteReplacement(settingsOfFile.contains(setting) ? optionsFile : place.group());
                });
    }

    private List<String> givenAddresses() {
        List<String> own = nodeIps.stream().map(HostAddress::usable).toList();
        if (own.isEmpty()) {
            return address.isEmpty() ? own : List.of(HostAddress.usable(address));
        }
        String option = "--node-ip " + String.join(",", nodeIps);
        if (own.stream().map(IpAddress::parse).map(IpFamily::of).distinct().count() < own.size()) {
            throw new IllegalArgumentException(option + ": must be one address, or one of IPv4 and one of IPv6");
        }
        if (!address.isEmpty() && !HostAddress.usable(address).equals(own.getFirst())) {
            throw new IllegalArgumentException(option + ": must begin with --apiserver-advertise-address");
        }
        for (String one : own) {
            if (!HostAddress.isOwn(one)) {
                throw new IllegalArgumentException(option + ": no network device of this machine has " + one);
            }
        }
        return own;
    }

    private List<String> addedSettings() {
        List<String> lines = new ArrayList<>(settingsOfFile);
        lines.addAll(settings);
        if (nodeIps.size() > 1) {
            lines.addFirst("troupe.node.addresses = " + asList(givenAddresses()));
        }
        if (!externalIps.isEmpty()) {
            lines.addFirst("troupe.node.external-addresses = " + asList(externalIps));
        }
        if (!site.isEmpty()) {
            lines.addFirst("troupe.wireguard.site = " + ConfigUtil.quoteString(site));
        }
        if (!externalEndpoint.isEmpty()) {
            lines.addFirst("troupe.wireguard.external-endpoint = " + ConfigUtil.quoteString(externalEndpoint));
        }
        if (!criSocket.isEmpty()) {
            lines.addFirst("troupe.cri.socket = " + ConfigUtil.quoteString(criSocket));
        }
        return List.copyOf(lines);
    }

    private static String asList(List<String> texts) {
        return texts.stream().map(ConfigUtil::quoteString).collect(Collectors.joining(", ", "[", "]"));
    }

    /**
     * @param control whether the node writes its Node object itself; a worker may set only some labels
     */
    private Map<String, String> labels(boolean control) {
        Map<String, String> byKey = new LinkedHashMap<>();
        for (String label : labels) {
            int equals = label.indexOf('=');
            if (equals < 1) {
                throw new IllegalArgumentException("--node-labels " + label + ": must be KEY=VALUE");
            }
            String key = label.substring(0, equals);
            if (!control && !NodeLabels.mayBeOwn(key)) {
                throw new IllegalArgumentException(
                        "--node-labels " + label + ": a worker may not give itself this label;"
                                + " set it with kubectl label node once the machine has joined");
            }
            byKey.put(key, label.substring(equals + 1));
        }
        return byKey;
    }

    /**
     * Checks the machine, and prints the findings; false if it cannot be a node.
     *
     * @param ofNetwork further checks for a node that runs containers
     */
    boolean passes(NodeSettings.Machine machine, List<Path> newFiles, List<Check> ofNetwork) throws IOException {
        Optional<CriSettings> cri = CriSettings.from(machine.config());
        List<Check> further = new ArrayList<>(ofNetwork);
        if (cri.isEmpty()) {
            further.add(RuntimeChecks.overlays(machine.layout().containerd()));
        }
        boolean onlyKeptData = new Reset(machine.layout()).besideKeptData().isEmpty();
        PreflightReport report = Preflight.run(
                new Preflight.Purpose.Node(
                        machine.control(),
                        machine.runsContainers(),
                        apiPort,
                        newFiles,
                        onlyKeptData ? List.of() : List.of(machine.layout().data()),
                        cri),
                machine.runsContainers() ? further : List.of(),
                Set.copyOf(ignored));
        (report.ok() ? System.out : System.err).print(report.text());
        return report.ok();
    }
}
