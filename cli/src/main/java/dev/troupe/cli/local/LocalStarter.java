package dev.troupe.cli.local;

import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.cli.local.ClusterState.NodeState;
import dev.troupe.host.file.LockFile;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.Kubeconfig;
import dev.troupe.pki.NodeIdentity;
import dev.troupe.pki.Pki;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Gives the nodes of a local cluster their network, certificates and settings, and starts them. */
final class LocalStarter {
    private static final int MAX_VOTERS = 5;
    private static final String UID = "unix:uid";
    private static final int ROOT = 0;

    private final ClusterDirectory directory;
    private final ClusterState cluster;
    private final Consumer<String> say;
    private final Map<String, Object> nodeSettings;
    private final LocalNetworkBridge networkBridge;

    LocalStarter(
            ClusterDirectory directory, ClusterState cluster, Consumer<String> say, Map<String, Object> nodeSettings) {
        this.directory = directory;
        this.cluster = cluster;
        this.say = say;
        this.nodeSettings = nodeSettings;
        this.networkBridge = new LocalNetworkBridge(cluster);
    }

    /** Starts the nodes that do not run, and returns when they are Ready. */
    void startAll() {
        cluster.nodes().forEach(node -> new PowerCut(directory, cluster, node).completeInterrupted());
        alone(() -> {
            mountDisks();
            // The slow steps of a new cluster.
            AtomicReference<Pki> pki = new AtomicReference<>();
            LocalCluster.together(List.of(
                    this::connect,
                    () -> pki.set(writeCredentials()),
                    () -> cluster.databaseHost()
                            .ifPresent(host -> new LocalDatabase(directory, cluster, host, networkBridge).prepare())));
            cluster.nodes()
                    .forEach(configure(Objects.requireNonNull(pki.get()))
                            .andThen(node -> process(node).start()));
        });
        for (NodeState node : cluster.nodes()) {
            process(node).awaitStart(say);
        }
    }

    /** Starts a node that does not run, and returns when it is Ready, or must wait for others. */
    void start(NodeState node) {
        alone(() -> {
            requireUp(node);
            mountDisk(node);
            configure().accept(node);
            process(node).start();
        });
        if (cluster.replicated() && lacksMajority()) {
            say.accept(node.name() + " waits for a majority of the control nodes");
            return;
        }
        process(node).awaitStart(say);
    }

    /** @throws IllegalStateException if the cluster is down, which has removed the node's network */
    void requireUp(NodeState node) {
        if (!Files.exists(networkBridge.namespaceFile(node))) {
            throw new IllegalStateException(
                    "the cluster in " + directory.root() + " does not run; start it with troupe up");
        }
    }

    /**
     * Starting a node writes files that all nodes share, so one thread of all processes does it at a time. The wait for a node must
     * not be a part of the step, because a control node needs others to start. Stopping the cluster is such a step too.
     */
    void alone(Runnable step) {
        try (LockFile _ = LockFile.acquire(
                Files.createDirectories(directory.runtimeDirectory("")).resolve("start.lock"))) {
            step.run();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot lock the cluster in " + directory.root(), e);
        }
    }

    /** In a cluster with node disks, creates those that are missing and mounts all. */
    void mountDisks() {
        cluster.hosts().forEach(this::mountDisk);
    }

    private void mountDisk(NodeState host) {
        if (cluster.nodeDisks()) {
            NodeDisk disk = new NodeDisk(directory, host.name());
            disk.create(NodeDisk.DEFAULT_BYTES);
            disk.mount();
        }
    }

    /** A second or fourth control node has no vote. */
    private boolean lacksMajority() {
        long running = cluster.controlNodes().stream()
                .filter(node -> process(node).isAttended())
                .count();
        return running < (Math.min(cluster.controlNodes().size(), MAX_VOTERS) + 1) / 2;
    }

    private void connect() {
        networkBridge.create();
        if (!cluster.isolated()) {
            new LocalNat(cluster, networkBridge).create().forEach(say);
        }
    }

    /** Starts the database that nodes share, if there is one; returns a function that writes a node's configuration. */
    Consumer<NodeState> configure() {
        return configure(writeCredentials());
    }

    private Consumer<NodeState> configure(Pki pki) {
        if (!cluster.isolated()) {
            networkBridge.nameHostNamespace();
        }
        DatabaseAddress database = cluster.databaseHost()
                .map(host -> new LocalDatabase(directory, cluster, host, networkBridge).start(pki.authority()))
                .orElse(null);
        return node -> {
            directory.createNode(node.name());
            ClusterDirectory.close(directory.runtimeDirectory(node.name()));
            ClusterDirectory.close(directory.nodePki(node.name()));
            writeIdentity(node, pki.authority());
            new NodeConfiguration(directory, cluster, node, database).write(nodeSettings);
        };
    }

    private Pki writeCredentials() {
        List<String> names =
                cluster.controlNodes().stream().map(NodeState::name).toList();
        try {
            ClusterDirectory.close(directory.pki());
            Pki pki = Pki.open(directory.pki(), cluster.apiAddresses(), names, Instant.now());
            writeKubeconfig(pki);
            return pki;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the cluster's certificates", e);
        }
    }

    /** The file keeps its owner, or goes to the user who has called sudo, so that clients need no root. */
    private void writeKubeconfig(Pki pki) throws IOException {
        Path file = directory.kubeconfig();
        int owner = Files.exists(file) ? (Integer) Files.getAttribute(file, UID) : ROOT;
        Kubeconfig.write(file, "troupe", LocalCluster.server(cluster), pki);
        String caller = System.getenv("SUDO_UID");
        if (owner == ROOT && caller != null) {
            owner = Integer.parseUnsignedInt(caller);
        }
        Files.setAttribute(file, UID, owner, LinkOption.NOFOLLOW_LINKS);
    }

    private void writeIdentity(NodeState node, CertificateAuthority authority) {
        try {
            NodeIdentity.open(
                    directory.nodePki(node.name()),
                    authority,
                    node.name(),
                    List.of(node.address()),
                    node.worker() ? NodeIdentity.Role.WORKER : NodeIdentity.Role.CONTROL,
                    Instant.now());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the certificate of " + node.name(), e);
        }
    }

    private NodeProcess process(NodeState node) {
        return new NodeProcess(directory, cluster, node, networkBridge);
    }
}
