package dev.troupe.cli.local;

import com.typesafe.config.ConfigFactory;
import dev.troupe.api.Authority;
import dev.troupe.client.access.ClusterDirectory;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.process.ProcessExit;
import dev.troupe.persistence.database.EmbeddedPostgres;
import dev.troupe.pki.Kubeconfig;
import dev.troupe.pki.Pki;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The local cluster of a user without root: one {@link LoopbackNode} in the background. It needs no namespace, which many
 * systems refuse to users. Other commands know it only by its kubeconfig.
 */
public final class RootlessCluster {
    private static final String NODE = "node-1";
    private static final String API_PORT = "troupe.api.port";
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    private final ClusterDirectory directory;
    private final Path settingsFile;
    private final Path pidFile;

    public RootlessCluster(ClusterDirectory directory) {
        this.directory = directory;
        this.settingsFile = directory.root().resolve("rootless.conf");
        this.pidFile = directory.root().resolve("node.pid");
    }

    public boolean exists() {
        return Files.exists(settingsFile);
    }

    /** Starts the node unless it runs, and returns when it is Ready. */
    public void up(Consumer<String> say) throws IOException {
        if (!exists()) {
            create();
        }
        Optional<ProcessHandle> running = running();
        ProcessHandle node = running.isPresent() ? running.get() : start();
        new NodeStart(directory, NODE, say).await(() -> Files.exists(directory.readyFile(NODE)), node::isAlive);
    }

    /** The port stays the same for good, because users' kubeconfigs name it. */
    private void create() throws IOException {
        Path root = directory.root();
        if (directory.hasCluster() || directory.hasOtherFiles()) {
            throw new IllegalArgumentException(
                    root + " has root's cluster or other files; name a new directory with --dir");
        }
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getByName(LoopbackNode.ADDRESS))) {
            ClusterDirectory.close(root);
            NodeConfiguration.write(settingsFile, Map.of(API_PORT, free.getLocalPort()));
        } catch (UncheckedIOException e) {
            throw new IOException("cannot create " + root + "; name a directory of yours with --dir", e.getCause());
        }
    }

    private ProcessHandle start() throws IOException {
        int port = ConfigFactory.parseFile(settingsFile.toFile()).getInt(API_PORT);
        Pki pki = Pki.open(directory.pki(), List.of(LoopbackNode.ADDRESS), List.of(NODE), Instant.now());
        Kubeconfig.write(
                directory.kubeconfig(),
                "troupe",
                Authority.https(LoopbackNode.ADDRESS, port).toString(),
                pki);
        Map<String, Object> settings = LoopbackNode.prepare(directory, NODE, pki);
        settings.putAll(NodeConfiguration.SHARED_DISK);
        settings.put("troupe.fork", true); // simulates volumes too, because a user cannot mount them
        settings.put("troupe.node.roles", List.of("control-plane"));
        settings.put(API_PORT, port);
        NodeConfiguration.write(settingsFile, settings);
        Files.deleteIfExists(directory.readyFile(NODE));
        List<String> command = new ArrayList<>(List.of("setsid"));
        command.addAll(NodeProcess.jvm(settingsFile, 1));
        Process node = NodeProcess.spawn(command, directory, NODE);
        DurableFiles.write(pidFile, DurableFiles.Access.PRIVATE, Long.toString(node.pid()));
        return node.toHandle();
    }

    private Optional<ProcessHandle> running() {
        return NodeProcess.find(pidFile, settingsFile.getFileName());
    }

    /** Stops the node and its database; the state stays. */
    public void down() throws IOException {
        running().ifPresent(node -> {
            node.destroy();
            ProcessExit.await(node, STOP_TIMEOUT);
            NodeProcess.end(node);
        });
        Files.deleteIfExists(pidFile);
        EmbeddedPostgres.stopRunning(LoopbackNode.database(directory));
    }

    /** Removes the state of the stopped cluster. */
    public void purge() {
        LocalCluster.deleteTree(directory.root());
    }
}
