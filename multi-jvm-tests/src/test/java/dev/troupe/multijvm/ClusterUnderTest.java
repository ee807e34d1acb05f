package dev.troupe.multijvm;

import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.apicommands.access.LocalNodeStatus;
import dev.troupe.chaos.load.Connection;
import dev.troupe.cli.local.ClusterState;
import dev.troupe.cli.local.LocalCluster;
import dev.troupe.cli.local.LocalNode;
import dev.troupe.consistencytests.fault.TestLogs;
import dev.troupe.node.adapter.ContainerdImages;
import dev.troupe.node.adapter.ContainerdSettings;
import dev.troupe.node.adapter.HostPrograms;
import dev.troupe.node.image.ImageFile;
import dev.troupe.node.image.SmallImages;
import dev.troupe.pki.client.Credentials;
import dev.troupe.protocol.node.NodeKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A real, isolated cluster, with an image for every name in the tests' manifests. */
public final class ClusterUnderTest implements AutoCloseable {
    /** The names in the manifests of the course and of the tests for a Linux with a shell. */
    private static final List<String> SHELL_NAMES =
            List.of("busybox:1.28", "busybox:1.37", "busybox:latest", "python:3.11.6-alpine");

    /** Their names for a web server on port 80. */
    private static final List<String> WEB_SERVER_NAMES = List.of(
            "nginx:1.14.2",
            "nginx:1.16.1",
            "nginx:latest",
            "registry.k8s.io/test-webserver:latest",
            "gcr.io/google_samples/gb-frontend:v3");

    /** A web server on port 8080 that answers {@code /healthy}. */
    private static final List<String> KUARD_NAMES = List.of("gcr.io/kuar-demo/kuard-amd64:blue");

    private final Path root;
    private final LocalCluster.Spec spec;
    private final LocalCluster cluster;
    private @Nullable Api api;

    private ClusterUnderTest(Path root, LocalCluster.Spec spec) {
        this.root = root;
        this.spec = spec;
        this.cluster = new LocalCluster(ClusterDirectory.of(root), System.err::println);
    }

    /** The running cluster that the JUnit library has in this directory. It gets the images, and its control node runs pods too. */
    static ClusterUnderTest ofLibrary(Path directory) throws IOException {
        ClusterState state = new LocalCluster(ClusterDirectory.of(directory), System.err::println)
                .state()
                .orElseThrow();
        ClusterUnderTest cluster = new ClusterUnderTest(directory, LocalCluster.Spec.of(state));
        cluster.loadImages();
        if (state.nodes().size() > 1) {
            Kubectl.of(cluster.kubeconfig()).run("taint", "node", cluster.nodeName(), NodeKeys.CONTROL_LABEL + '-');
        }
        return cluster;
    }

    /** A cluster that has only control nodes. */
    public static ClusterUnderTest start(int nodes) throws IOException {
        return on(newDirectory(), nodes, "embedded").started();
    }

    /** A cluster of several control nodes that share one database of the cluster's own. */
    public static ClusterUnderTest startWithSharedDatabase(int nodes) throws IOException {
        return on(newDirectory(), nodes, ClusterState.SHARED).started();
    }

    /** A cluster of several nodes that is not started yet, so that its own database can be connected to its network. */
    public static ClusterUnderTest on(Path directory, int nodes, String jdbcUrl) {
        return new ClusterUnderTest(directory, new LocalCluster.Spec(nodes, jdbcUrl, "containerd", true));
    }

    /** A cluster of control nodes with simulated pods, which is not started yet. */
    public static ClusterUnderTest simulated(Path directory, int nodes) {
        return new ClusterUnderTest(directory, new LocalCluster.Spec(nodes, "embedded", "simulated", true));
    }

    /** A cluster that is not started yet, whose last nodes are workers. */
    public static ClusterUnderTest withWorkers(Path directory, int nodes, int controlNodes) {
        return new ClusterUnderTest(
                directory, new LocalCluster.Spec(nodes, controlNodes, "embedded", "containerd", true));
    }

    /** The same cluster, which is not started yet, with a disk for each node. */
    public ClusterUnderTest withNodeDisks() {
        return new ClusterUnderTest(root, spec.withNodeDisks());
    }

    /** A directory for a cluster, which every user may enter. */
    public static Path newDirectory() throws IOException {
        return Files.createTempDirectory(
                "troupe", PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x")));
    }

    /** Creates the network; returns its bridge. */
    public String prepare() {
        return cluster.prepare(spec);
    }

    /** Starts it, and imports the images. */
    public ClusterUnderTest started() throws IOException {
        try {
            up();
            loadImages();
            return this;
        } catch (IOException | RuntimeException failure) {
            remove();
            throw failure;
        }
    }

    /** Starts the nodes that do not run. */
    public void up() {
        cluster.up(spec);
    }

    /** Starts the nodes that do not run, with this VTEP, see {@code --vtep}. */
    public void upWith(String vtep) {
        cluster.up(spec.by(vtep));
    }

    /** Stops everything; the state stays. */
    public void down() {
        cluster.down();
    }

    private void loadImages() throws IOException {
        for (LocalNodeStatus node : cluster.nodes()) {
            loadImages(ClusterDirectory.of(root).data(node.name()).resolve("containerd"));
        }
    }

    private static void loadImages(Path containerd) throws IOException {
        ContainerdImages images = new ContainerdImages(ContainerdSettings.ofThisHost(containerd));
        images.load(SmallImages.busybox(HostPrograms.find("busybox")), SHELL_NAMES);
        images.load(SmallImages.webServer(HostPrograms.find("busybox"), "Welcome to nginx!\n"), WEB_SERVER_NAMES);
        images.load(
                SmallImages.webServer(HostPrograms.find("busybox"), "KUAR Demo\n")
                        .with(ImageFile.text("var/www/healthy", "ok\n"))
                        .withCommand("httpd", "-f", "-p", "8080", "-h", "/var/www"),
                KUARD_NAMES);
    }

    /** The API of this cluster for its administrator. */
    public synchronized Api api() {
        if (api == null) {
            api = Api.of(kubeconfig());
        }
        return api;
    }

    /** A separate connection to the address in the kubeconfig, for clients that survive failures of nodes. */
    public Connection connect() throws IOException {
        Credentials administrator = Credentials.read(kubeconfig());
        return new Connection(administrator, List.of(administrator.server()), 0);
    }

    /** The addresses of all nodes. */
    public List<String> nodeAddresses() {
        return cluster.nodes().stream().map(LocalNodeStatus::address).toList();
    }

    public String nodeName() {
        return cluster.nodes().getFirst().name();
    }

    public String nodeAddress() {
        return cluster.nodes().getFirst().address();
    }

    /** The address of a node. */
    public String address(String node) {
        return cluster.nodes().stream()
                .filter(status -> status.name().equals(node))
                .map(LocalNodeStatus::address)
                .findFirst()
                .orElseThrow();
    }

    /** One node, to stop and start it, or to simulate failures. */
    public LocalNode node(String name) {
        return cluster.node(name);
    }

    /** Whether a node has the address that moves between the nodes. */
    public boolean holdsSharedAddress(String node) {
        return cluster.node(node).holdsSharedAddress();
    }

    /** The process id of the node's JVM. */
    public long nodePid() {
        return cluster.nodes().getFirst().pid();
    }

    /** The process id of a node's JVM. */
    public long pid(String node) {
        return cluster.nodes().stream()
                .filter(status -> status.name().equals(node))
                .map(LocalNodeStatus::pid)
                .findFirst()
                .orElseThrow();
    }

    public Path directory() {
        return root;
    }

    public Path kubeconfig() {
        return ClusterDirectory.of(root).kubeconfig();
    }

    /** The last lines of each node's log, for the message of a failure. */
    public String endsOfLogs() {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> directories = Files.list(root)) {
            for (Path log : directories
                    .map(f -> f.resolve("node.log"))
                    .filter(Files::exists)
                    .sorted()
                    .toList()) {
                List<String> lines = Files.readAllLines(log);
                text.append("\n").append(log).append(":\n");
                text.append(String.join("\n", lines.subList(Math.max(0, lines.size() - 80), lines.size())));
            }
        } catch (IOException e) {
            text.append("\ncannot read them: ").append(e);
        }
        return text.toString();
    }

    public Path nodeLog() {
        return root.resolve(nodeName()).resolve("node.log");
    }

    void requireRest() {
        ClusterAtRest.check(this, cluster.nodes());
    }

    @Override
    public void close() {
        try {
            requireRest();
        } finally {
            remove();
        }
    }

    private void remove() {
        cluster.down();
        keepLogs();
        cluster.purge();
    }

    void keepLogs() {
        TestLogs.keep("cluster", root);
        TestLogs.keep(
                "data", ClusterDirectory.elsewhere(ClusterDirectory.of(root).id()));
    }
}
