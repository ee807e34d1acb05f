package dev.troupe.cli.local;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;
import dev.troupe.cli.local.ClusterState.NodeState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The private network between the nodes of a local cluster: a bridge, and for each node a network namespace that is
 * connected to it. The bridge has its own namespace, which is connected to the host: on the host, its frames would pass
 * the host's firewall, where Docker, ufw and firewalld drop them. The plan is a list of {@code ip} commands, so that it
 * can be tested as text.
 */
final class LocalNetworkBridge {
    /** The prefix of the devices of all local clusters on the host. */
    static final String PREFIX = "tr-";

    private static final int HOST_PART = 1;
    private static final int SHARED_PART = 5;
    private static final int FIRST_NODE_PART = 10;

    /** The bridge's end of the connection to the host. */
    private static final String HOST_END = "host";

    private final ClusterState cluster;

    LocalNetworkBridge(ClusterState cluster) {
        this.cluster = cluster;
    }

    /** The name of the bridge, of its namespace, and of the host's device. */
    String bridge() {
        return PREFIX + cluster.id();
    }

    /** Whether an older version has created it with the bridge on the host, and it has run since. */
    private boolean isOnHost() {
        return Files.exists(Path.of("/sys/class/net", bridge(), "bridge"));
    }

    /** The command in the bridge's namespace. */
    private List<String> atBridge(String... arguments) {
        List<String> command = new ArrayList<>(isOnHost() ? List.of("ip") : List.of("ip", "-n", bridge()));
        command.addAll(List.of(arguments));
        return command;
    }

    String namespace(NodeState node) {
        return "troupe-" + cluster.id() + "-" + node.name();
    }

    /** The file through which a process enters the node's namespace. */
    Path namespaceFile(NodeState node) {
        return Path.of("/run/netns", namespace(node));
    }

    private String hostNamespace() {
        return bridge() + "-host";
    }

    /** The file through which nodes reach the host's resolver, after {@link #nameHostNamespace}. */
    Path hostNamespaceFile() {
        return Path.of("/run/netns", hostNamespace());
    }

    /** Gives this process's network namespace a name. That of process 1 may be another. */
    void nameHostNamespace() {
        if (!Files.exists(hostNamespaceFile())) {
            String pid = Long.toString(ProcessHandle.current().pid());
            Command.run(List.of("ip", "netns", "attach", hostNamespace(), pid));
        }
    }

    /** The bridge's end of the connection to a node. */
    String leg(NodeState node) {
        return bridge() + "-" + node.number();
    }

    /** The host's own address on the underlay. */
    static String hostAddress(String subnet) {
        return addressIn(subnet, HOST_PART);
    }

    /** The address that moves to the node that serves the API for the whole cluster. */
    static String sharedAddress(String subnet) {
        return addressIn(subnet, SHARED_PART);
    }

    /** The address of the node with this number. */
    static String nodeAddress(String subnet, int number) {
        return addressIn(subnet, FIRST_NODE_PART + number);
    }

    static String addressIn(String subnet, int last) {
        IpAddress base = IpNetwork.parse(subnet).base();
        return new IpAddress(base.isV4(), base.high(), base.low() + last).toString();
    }

    /** Without the search for duplicates, during which an IPv6 address cannot be used. */
    private static String adding(String address, IpNetwork subnet, String device) {
        return "addr add " + address + '/' + subnet.prefixLength() + " dev " + device
                + (subnet.base().isV4() ? "" : " nodad");
    }

    /** The commands that create the bridge, for its namespace. */
    List<String> bridgeCommands() {
        return List.of(
                "link add name " + bridge() + " type bridge",
                "link set " + bridge() + " up",
                "link set " + HOST_END + " master " + bridge() + " up");
    }

    /** The commands that connect the host, after the bridge's namespace exists. */
    List<String> hostCommands() {
        List<String> commands = new ArrayList<>();
        commands.add("link add name " + bridge() + " type veth peer name " + HOST_END + " netns " + bridge());
        for (IpNetwork subnet : cluster.underlay().subnets()) {
            commands.add(adding(hostAddress(subnet.toString()), subnet, bridge()));
        }
        commands.add("link set " + bridge() + " up");
        return commands;
    }

    /** The commands that connect a node, after its namespace exists. */
    List<String> legCommands(NodeState node) {
        return List.of(
                "link add name " + leg(node) + " type veth peer name eth0 netns " + namespace(node),
                "link set " + leg(node) + " master " + bridge() + " up");
    }

    /** The commands inside the node's namespace. */
    List<String> insideCommands(NodeState node) {
        List<IpNetwork> subnets = cluster.underlay().subnets();
        List<String> commands = new ArrayList<>();
        subnets.forEach(subnet -> commands.add(adding(nodeAddress(subnet.toString(), node.number()), subnet, "eth0")));
        commands.addAll(List.of("link set eth0 up", "link set lo up"));
        if (!cluster.isolated()) {
            subnets.forEach(subnet -> commands.add("route add default via " + hostAddress(subnet.toString())));
        }
        return commands;
    }

    /** Creates what is missing. */
    void create() {
        if (isForeign()) {
            remove();
        }
        if (!Files.exists(Path.of("/sys/class/net", bridge()))) {
            Command.attempt(List.of("ip", "netns", "del", bridge()));
            Command.run(List.of("ip", "netns", "add", bridge()));
            batch(List.of("ip", "-batch", "-"), hostCommands());
            batch(atBridge("-batch", "-"), bridgeCommands());
        }
        List<String> plugged = Command.ip("ifname", List.of("-n", bridge(), "link", "show"));
        for (NodeState node : cluster.hosts()) {
            if (!Files.exists(namespaceFile(node))) {
                Command.run(List.of("ip", "netns", "add", namespace(node)));
            }
            if (!plugged.contains(leg(node))) {
                batch(atBridge("-batch", "-"), legCommands(node));
                batch(List.of("ip", "-n", namespace(node), "-batch", "-"), insideCommands(node));
            }
        }
    }

    /** Disconnects a node from the network, or connects it again. */
    void plug(NodeState node, boolean in) {
        Command.run(atBridge("link", "set", leg(node), in ? "up" : "down"));
    }

    /** Whether our device has another address: then it is left from a cluster whose directory was deleted. */
    private boolean isForeign() {
        List<String> addresses = Command.ip("local", List.of("addr", "show", "dev", bridge()));
        return !addresses.isEmpty() && !addresses.contains(hostAddress(cluster.subnet()));
    }

    /** Removes everything that {@link #create} and {@link #nameHostNamespace} have created. */
    void remove() {
        for (NodeState node : cluster.hosts()) {
            Command.attempt(atBridge("link", "del", leg(node)));
            Command.attempt(List.of("ip", "netns", "del", namespace(node)));
        }
        Command.attempt(List.of("ip", "netns", "del", hostNamespace()));
        Command.attempt(List.of("ip", "link", "del", bridge()));
        Command.attempt(List.of("ip", "netns", "del", bridge()));
    }

    private static void batch(List<String> command, List<String> lines) {
        Command.runWithInput(command, String.join("\n", lines) + "\n");
    }
}
