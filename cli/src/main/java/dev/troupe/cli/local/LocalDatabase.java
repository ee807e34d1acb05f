package dev.troupe.cli.local;

import dev.troupe.api.Failures;
import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.cli.local.ClusterState.NodeState;
import dev.troupe.persistence.database.DataDirectory;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.database.EmbeddedPostgres;
import dev.troupe.persistence.database.EmbeddedSettings;
import dev.troupe.persistence.database.RemoteAccess;
import dev.troupe.persistence.database.ServerCertificate;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.Identity;
import dev.troupe.pki.NodeIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The PostgreSQL that the nodes of a local cluster share: on its own host in the underlay. */
public final class LocalDatabase {
    private static final String SYSTEM_USER = "troupe";
    private static final int PORT = 5432;
    private static final int SHARED_BUFFERS_MIB = 48;
    private static final int CONNECTIONS_A_NODE = 12;
    private static final int SPARE_CONNECTIONS = 10;
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private final ClusterDirectory directory;
    private final ClusterState cluster;
    private final NodeState host;
    private final LocalNetworkBridge bridge;

    LocalDatabase(ClusterDirectory directory, ClusterState cluster, NodeState host, LocalNetworkBridge bridge) {
        this.directory = directory;
        this.cluster = cluster;
        this.host = host;
        this.bridge = bridge;
    }

    private Path data() {
        return directory.data(host.name());
    }

    /** Starts it unless it runs, with a certificate of this CA; returns its address. */
    DatabaseAddress start(CertificateAuthority authority) {
        directory.createNode(host.name());
        try {
            certify(authority, Instant.now());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the database's certificate", e);
        }
        return run();
    }

    /** Creates the certificate, or renews it if it expires soon or is of an earlier CA. */
    private void certify(CertificateAuthority authority, Instant now) throws IOException {
        if (!Files.exists(certificate())
                || !Files.exists(key())
                || !NodeIdentity.isPair(Identity.read(certificate(), key()))
                || !authority.hasSigned(Identity.readCertificate(certificate()))
                || authority.isDue(Identity.readCertificate(certificate()), now)) {
            authority
                    .server(host.name(), List.of(host.name(), host.address()), now)
                    .write(certificate(), key());
        }
    }

    /**
     * Renews the certificate of the database that a local cluster's nodes share, if there is one and it expires soon.
     * The database keeps running, with its connections.
     *
     * @param root a directory that may contain a local cluster
     */
    public static void renewCertificate(Path root, CertificateAuthority authority, Instant now) throws IOException {
        ClusterDirectory directory = ClusterDirectory.of(root);
        ClusterState cluster = ClusterState.read(directory.state()).orElse(null);
        if (cluster != null && cluster.databaseHost().isPresent()) {
            LocalDatabase database = new LocalDatabase(
                    directory, cluster, cluster.databaseHost().get(), new LocalNetworkBridge(cluster));
            database.certify(authority, now);
            ServerCertificate.install(database.data(), SYSTEM_USER, database.certificate(), database.key());
        }
    }

    /** Starts it again unless it runs; returns when it accepts connections. */
    public void start() {
        run();
    }

    private Path certificate() {
        return directory.node(host.name()).resolve("server.crt");
    }

    private Path key() {
        return directory.node(host.name()).resolve("server.key");
    }

    /** Creates its files unless they exist. */
    void prepare() {
        directory.createNode(host.name());
        try {
            DataDirectory.prepare(settings());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start the database: " + Failures.text(e), e);
        }
    }

    private EmbeddedSettings settings() {
        return new EmbeddedSettings(
                data(),
                Path.of("/var/lib/troupe/postgresql"),
                SYSTEM_USER,
                PORT,
                SHARED_BUFFERS_MIB,
                cluster.nodes().size() * CONNECTIONS_A_NODE + SPARE_CONNECTIONS,
                START_TIMEOUT);
    }

    private DatabaseAddress run() {
        RemoteAccess exposure = new RemoteAccess(
                host.address(),
                PORT,
                cluster.underlay().own(),
                certificate(),
                key(),
                directory.pki().resolve("ca.crt"),
                bridge.namespaceFile(host));
        try {
            EmbeddedPostgres server = EmbeddedPostgres.startExposed(settings(), exposure);
            ProcessHandle.of(server.pid()).ifPresent(process -> new LocalCgroups(cluster).add(host, process));
            return server.address();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start the database: " + Failures.text(e), e);
        }
    }

    /** Stops it; the data stay. */
    public void stop() {
        try {
            EmbeddedPostgres.stopRunning(data());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot stop the database", e);
        }
    }

    /** Kills it with SIGKILL, as a crash of its machine does; returns when it has ended. */
    public void kill() {
        try {
            EmbeddedPostgres.killRunning(data());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot kill the database", e);
        }
    }

    /** Removes its data. */
    void purge() {
        LocalCluster.deleteTree(data());
    }
}
