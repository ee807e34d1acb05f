package dev.troupe.cli.local;

import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.api.Authority;
import dev.troupe.api.IpFamily;
import dev.troupe.api.IpRanges;
import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.apicommands.access.LocalNodeStatus;
import dev.troupe.cli.local.ClusterState.NodeState;
import dev.troupe.cluster.bootstrap.NetworkPart;
import dev.troupe.dns.HostResolverRelay;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.replication.ReplicationSettings;
import dev.troupe.protocol.network.ClusterNetwork;
import dev.troupe.protocol.volume.SizeLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the configuration file of a node of a local cluster. */
final class NodeConfiguration {
    /**
     * The nodes share a disk with everything else on this machine. It is often nearly full of other files, and images
     * that were loaded manually cannot be pulled again. The disk's reserve follows from these thresholds, as on any node.
     */
    static final Map<String, Object> SHARED_DISK = Map.of(
            "troupe.node.image-gc-high-threshold-percent",
            95,
            "troupe.node.image-gc-low-threshold-percent",
            90,
            "troupe.node.eviction-hard.nodefs.available",
            "5%",
            "troupe.node.eviction-hard.imagefs.available",
            "5%");

    private final ClusterDirectory directory;
    private final ClusterState cluster;
    private final NodeState node;
    private final @Nullable DatabaseAddress database;

    /** @param database the separate database, null if there is none */
    NodeConfiguration(
            ClusterDirectory directory, ClusterState cluster, NodeState node, @Nullable DatabaseAddress database) {
        this.directory = directory;
        this.cluster = cluster;
        this.node = node;
        this.database = database;
    }

    /** The parent of the control groups of all nodes' pods. */
    static String cgroupRoot(ClusterState cluster) {
        return "/troupe-" + cluster.id();
    }

    /** The directory where a node's agent lists the exclusive pods that may run on it. */
    static Path exclusiveDirectory(ClusterDirectory directory, NodeState node) {
        return directory.data(node.name()).resolve("pods").resolve("exclusive");
    }

    /** The settings by path. */
    Map<String, Object> settings() {
        Path data = directory.data(node.name());
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("troupe.machine.name", node.name());
        settings.put("troupe.machine.address", node.address());
        settings.put("troupe.machine.data", data.toString());
        settings.put(
                "troupe.machine.ready-file", directory.readyFile(node.name()).toString());
        settings.put("troupe.machine.runtime", cluster.runtime());
        settings.put("troupe.machine.network-name", networkName(cluster, node));
        settings.put(
                "troupe.machine.pod-subnet",
                node.original() == null
                        ? cluster.network().podSubnet(node.number())
                        : node.original().podSubnet());
        settings.put("troupe.joining.pod-cidr", cluster.network().podCidr());
        settings.put("troupe.joining.node-cidr-mask-size", cluster.network().nodePrefix());
        settings.put("troupe.joining.service-cidr", cluster.network().serviceCidr());
        if (cluster.network().nodePrefixV6() != 0) {
            settings.put(
                    "troupe.joining.node-cidr-mask-size-ipv6", cluster.network().nodePrefixV6());
        }
        if (cluster.network().encrypt()) {
            settings.put("troupe.joining.encryption", ClusterNetwork.Encryption.WIREGUARD.text());
        }
        if (!cluster.network().disabled().isEmpty()) {
            settings.put(NetworkPart.SETTING, cluster.network().disabled());
        }
        settings.put("troupe.network.vtep", cluster.network().vtep());
        settings.putAll(resolverSettings());
        settings.put("troupe.node.name", node.name());
        settings.put("troupe.node.addresses", reportedAddresses());
        settings.put("troupe.node.roles", node.worker() ? List.of() : List.of("control-plane"));
        settings.put("troupe.node.state-directory", directory.pods(node.name()).toString());
        settings.put("troupe.node.log-directory", data.resolve("logs").toString());
        settings.put("troupe.node.cgroup-root", cgroupRoot(cluster));
        settings.put("troupe.node.annotations", Map.of(SizeLimit.OPTIONAL, "true"));
        settings.putAll(SHARED_DISK);
        settings.put("pekko.cluster.roles", clusterRoles());
        settings.put(
                "troupe.cluster.tls.directory", directory.nodePki(node.name()).toString());
        settings.put(
                "troupe.cluster.watchdog.pipe", directory.leasePipe(node.name()).toString());
        if (node.worker()) {
            // A worker has neither the CA's key nor the database.
            settings.put("troupe.machine.pki", directory.nodePki(node.name()).toString());
            settings.put(
                    "troupe.worker.servers",
                    cluster.controlNodes().stream()
                            .map(control -> Authority.of(control.address(), LocalNodeStatus.API_PORT))
                            .toList());
        } else {
            settings.putAll(controlSettings(data));
        }
        if (node.original() != null) {
            settings.putAll(node.original().settings());
        }
        return settings;
    }

    /** An isolated cluster must not reach the host's resolver, which would send its queries outside. */
    private Map<String, Object> resolverSettings() {
        if (cluster.isolated()) {
            return Map.of("troupe.services.loopback-dns", false);
        }
        Path host = new LocalNetworkBridge(cluster).hostNamespaceFile();
        return Map.of(HostResolverRelay.SETTING, host.toString());
    }

    /** With IPv6 alone, the IPv4 address is only for pulling images. */
    private List<String> reportedAddresses() {
        List<IpFamily> families =
                IpRanges.parse(cluster.network().serviceCidr()).families();
        return families.size() > 1 ? cluster.underlay().addresses(node.number()) : List.of(node.address());
    }

    /** The settings for nodes that host shards and serve the API. */
    private Map<String, Object> controlSettings(Path data) {
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("troupe.machine.pki", directory.pki().toString());
        settings.put("troupe.api.port", LocalNodeStatus.API_PORT);
        if (Files.exists(directory.registrySwitch())) {
            settings.put("troupe.registry.enabled", true);
        }
        settings.put("pekko.remote.artery.canonical.hostname", Authority.bracketed(node.address()));
        if (database == null) {
            settings.put("troupe.persistence.database", cluster.database());
        } else {
            settings.put("troupe.persistence.database", database.jdbcUrl());
            settings.put("troupe.persistence.user", database.user());
            settings.put("troupe.persistence.password", database.password());
        }
        if (cluster.replicated() && cluster.controlNodes().size() > 1) {
            // The first node founds the journal. Later it knows the others by itself.
            settings.put(ReplicationSettings.START, true);
            settings.put(
                    "troupe.persistence.replication.join",
                    cluster.controlNodes().stream()
                            .filter(other -> node.number() > 1 && !other.equals(node))
                            .map(other -> Authority.of(other.address(), ReplicationSettings.DEFAULT_PORT))
                            .toList());
        }
        if (cluster.nodes().size() > 1) {
            settings.put("troupe.cluster.shared-address", cluster.apiAddress());
        }
        settings.put(
                "troupe.persistence.embedded.directory",
                data.resolve("database").toString());
        settings.put("troupe.persistence.embedded.binaries", "/var/lib/troupe/postgresql");
        return settings;
    }

    private List<String> clusterRoles() {
        List<String> roles = new ArrayList<>(node.roles());
        roles.add("name-" + node.name());
        return roles;
    }

    void write(Map<String, Object> further) {
        Map<String, Object> settings = settings();
        settings.putAll(further);
        write(directory.node(node.name()).resolve("node.conf"), settings);
    }

    static void write(Path file, Map<String, Object> settings) {
        Map<String, Object> root = new LinkedHashMap<>();
        settings.forEach((path, value) -> put(root, path, value));
        try {
            // It may contain the database's password.
            DurableFiles.write(
                    file,
                    DurableFiles.Access.PRIVATE,
                    ConfigValueFactory.fromMap(root)
                            .render(ConfigRenderOptions.defaults()
                                    .setOriginComments(false)
                                    .setJson(false)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the configuration " + file, e);
        }
    }

    @SuppressWarnings("unchecked") // every inner node is one that this method made
    private static void put(Map<String, Object> root, String path, Object value) {
        int dot = path.indexOf('.');
        if (dot < 0) {
            root.put(path, value);
        } else {
            put(
                    (Map<String, Object>)
                            root.computeIfAbsent(path.substring(0, dot), name -> new LinkedHashMap<String, Object>()),
                    path.substring(dot + 1),
                    value);
        }
    }

    /** The name of a node's pod network, which is unique on the machine. */
    static String networkName(ClusterState cluster, NodeState node) {
        return "troupe-" + cluster.id() + "-" + node.name();
    }
}
