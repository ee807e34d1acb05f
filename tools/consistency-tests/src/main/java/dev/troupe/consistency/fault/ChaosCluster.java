package dev.troupe.consistency.fault;

import dev.troupe.cli.chaos.ClusterDamage;
import dev.troupe.cli.chaos.client.Connection;
import dev.troupe.cli.client.Credentials;
import dev.troupe.cli.local.ClusterDirectory;
import dev.troupe.cli.local.ClusterState;
import dev.troupe.cli.local.LocalCluster;
import dev.troupe.node.adapter.HostPrograms;
import dev.troupe.node.image.ImageArchive;
import dev.troupe.node.image.SmallImages;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** An isolated cluster for faults, with a database whose disk can be full. Closing it removes everything. */
public final class ChaosCluster implements AutoCloseable {
    /** The image of the pods, which is built from the host's busybox. */
    public static final String IMAGE = "localhost/troupe-chaos:1";

    private final ClusterDirectory directory;
    private final LocalCluster cluster;
    private final ClusterDamage damage;
    private final SmallDisk disk;
    private final LocalCluster.Spec spec;

    private ChaosCluster(ClusterDirectory directory, int nodes) {
        this.directory = directory;
        this.cluster = new LocalCluster(directory, System.err::println);
        this.damage = new ClusterDamage(cluster);
        this.disk = new SmallDisk(directory.data(ClusterState.DATABASE_HOST));
        this.spec = new LocalCluster.Spec(nodes, nodes, "embedded", "containerd", true);
    }

    /** Creates a cluster. @param nodes how many, all of them control nodes; at least two */
    public static ChaosCluster start(int nodes) throws IOException {
        Path root = Files.createTempDirectory("tc"); // short, because the paths of unix sockets are limited
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
        ChaosCluster made = new ChaosCluster(ClusterDirectory.of(root), nodes);
        made.disk.mount();
        try {
            made.cluster.up(made.spec);
            made.loadImage();
            return made;
        } catch (IOException | RuntimeException failure) {
            made.close();
            throw failure;
        }
    }

    private void loadImage() throws IOException {
        Path file = Files.createTempFile("troupe-chaos", ".tar");
        try {
            ImageArchive archive = new ImageArchive();
            archive.add(SmallImages.busybox(HostPrograms.find("busybox")), List.of(IMAGE));
            archive.write(file);
            cluster.loadImages(file);
        } finally {
            Files.delete(file);
        }
    }

    /** Stops all nodes and the database, and starts them again; returns when the nodes are Ready. */
    public void restart() {
        cluster.down();
        cluster.up(spec);
    }

    /** The names of the nodes. */
    public List<String> nodeNames() {
        return cluster.nodes().stream().map(LocalCluster.NodeStatus::name).toList();
    }

    /** The URL of the API on every node. */
    public List<URI> servers() {
        return cluster.nodes().stream()
                .map(node -> URI.create("https://" + node.address() + ':' + LocalCluster.API_PORT))
                .toList();
    }

    /** A connection to any node, with the administrator's rights. @param first the index of the first one to use */
    public Connection connect(int first) {
        return connect(servers(), first);
    }

    /** A connection to one node only. */
    public Connection connectTo(URI server) {
        return connect(List.of(server), 0);
    }

    private Connection connect(List<URI> servers, int first) {
        try {
            return new Connection(Credentials.read(directory.kubeconfig()), servers, first);
        } catch (IOException e) {
            throw new IllegalStateException("cannot read the kubeconfig", e);
        }
    }

    /** The directory with the nodes' logs. */
    public Path root() {
        return directory.root();
    }

    ClusterDamage damage() {
        return damage;
    }

    SmallDisk disk() {
        return disk;
    }

    @Override
    public void close() {
        try {
            cluster.down();
        } finally {
            disk.unmount();
            cluster.purge();
        }
    }
}
