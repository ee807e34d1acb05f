package dev.troupe.nodeprocess;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import dev.troupe.admission.AdmissionChain;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.apiserver.ApiServer;
import dev.troupe.apiserver.ApiServerPorts;
import dev.troupe.apiserver.ApiServerSettings;
import dev.troupe.apiserver.HistoryApi;
import dev.troupe.apiserver.health.HealthChecks;
import dev.troupe.authentication.Tokens;
import dev.troupe.authorization.Authorizer;
import dev.troupe.cluster.membership.NodeTlsContext;
import dev.troupe.kubeletapi.NodeAccessSettings;
import dev.troupe.node.server.KubeletReviews;
import dev.troupe.node.server.KubeletServer;
import dev.troupe.node.upgrade.Installer;
import dev.troupe.node.upgrade.NodeUpgrades;
import dev.troupe.nodeprocess.settings.NodeConfig;
import dev.troupe.pki.Identity;
import dev.troupe.pki.NodeIdentity;
import dev.troupe.pki.Pem;
import dev.troupe.pki.Pki;
import dev.troupe.pki.SigningRequest;
import dev.troupe.pki.WorkerIdentity;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.join.JoinRequest;
import dev.troupe.protocol.join.NodeCredentials;
import dev.troupe.protocol.join.NodeJoinService;
import dev.troupe.protocol.node.ImageStore;
import dev.troupe.protocol.node.NodeAccess;
import dev.troupe.protocol.node.NodeLeaseService;
import dev.troupe.protocol.node.SimulatedWorkers;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.rbac.RbacIndex;
import dev.troupe.serviceaccount.ServiceAccountTokens;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ReversingCipher;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** API servers of control nodes that share one cluster in memory. */
final class ControlNodesUnderTest implements AutoCloseable {
    static final Duration LEASE = Duration.ofMillis(1500);

    final InMemoryCluster cluster;
    private final List<ApiServer> running = new ArrayList<>();
    private final List<KubeletServer> endpoints = new ArrayList<>();
    private final Path directory;
    private final InstantSource clock;
    private final Pki pki;

    ControlNodesUnderTest(Path directory) throws IOException {
        this(directory, InstantSource.system());
    }

    /** @param clock for the validity of certificates */
    ControlNodesUnderTest(Path directory, InstantSource clock) throws IOException {
        this(directory, clock, new InMemoryCluster(clock));
    }

    ControlNodesUnderTest(Path directory, InstantSource clock, InMemoryCluster cluster) throws IOException {
        this.directory = directory;
        this.clock = clock;
        this.cluster = cluster;
        Files.createDirectories(directory.resolve("pki"));
        this.pki = open(clock.instant());
    }

    private Pki open(Instant now) {
        try {
            return Pki.open(directory.resolve("pki"), List.of(), List.of(), now);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Control nodes with the same CA, and a cluster of their own. */
    ControlNodesUnderTest withAnotherJournal() throws IOException {
        return new ControlNodesUnderTest(directory, clock);
    }

    Pki pki() {
        return pki;
    }

    /** The certificates of a node; the API's are common to all, as on one machine. */
    ControlCertificates certificates(String name) {
        NodeConfig node = new NodeConfig(
                name,
                "127.0.0.1",
                directory,
                directory.resolve("pki"),
                directory,
                directory,
                "simulated",
                "none",
                "10.17.0.0/24");
        NodeAccessSettings access = NodeAccessSettings.from(
                ConfigFactory.parseString("troupe.node-access.port = 0").withFallback(ConfigFactory.load()));
        return new ControlCertificates(
                node, directory.resolve(name), access, this::open, SharedCertificate.NONE, clock);
    }

    /** Starts a node's own endpoint, and publishes it. */
    KubeletServer startEndpoint(String name) {
        KubeletServer endpoint = KubeletServer.start(
                        "127.0.0.1",
                        certificates(name).open().link(),
                        unused(NodeAccess.class),
                        unused(ImageStore.class),
                        Optional.empty(),
                        new NodeUpgrades(directory, directory, unused(Installer.class)),
                        unused(KubeletReviews.class),
                        cluster,
                        clock)
                .toCompletableFuture()
                .join();
        endpoints.add(endpoint);
        ObjectNode node = Json.object().put("apiVersion", "v1").put("kind", "Node");
        node.putObject("metadata").put("name", name);
        ObjectNode status = node.putObject("status");
        status.putArray("addresses").addObject().put("type", "InternalIP").put("address", "127.0.0.1");
        status.putObject("daemonEndpoints").putObject("kubeletEndpoint").put("Port", endpoint.port());
        cluster.create(node);
        return endpoint;
    }

    /** Starts another one; returns its address. */
    String start(String name) {
        ApiServerPorts ports = new ApiServerPorts(
                Kinds.builtIn(),
                pki,
                Tokens.of(Map.of()),
                ServiceAccountTokens.of("test", cluster, ReversingCipher.INSTANCE, clock)
                        .documents(),
                cluster,
                cluster,
                new RbacIndex(cluster),
                AdmissionChain.hooks(
                        cluster, cluster, Kinds.builtIn(), new Authorizer(Set.of(), cluster, new RbacIndex(cluster))),
                unused(ClusterHistory.class),
                unused(NodeAccess.class),
                certificates(name).open().link(),
                new Renewing(),
                new Yes(),
                SimulatedWorkers.NONE,
                HealthChecks.NONE,
                ReversingCipher.INSTANCE,
                clock,
                _ -> HistoryApi.NONE);
        ApiServer server = ApiServer.start(
                        ApiServerSettings.from(ConfigFactory.parseString("troupe.api { host = 127.0.0.1, port = 0 }")
                                .withFallback(ConfigFactory.load())),
                        ports)
                .toCompletableFuture()
                .join();
        running.add(server);
        return "127.0.0.1:" + server.port();
    }

    /** Stops the one that was started as number n. */
    void stop(int number) {
        running.get(number).stop().toCompletableFuture().join();
    }

    /** A worker's certificate for them. */
    WorkerIdentity worker(String name) throws IOException {
        Path workerDirectory = directory.resolve(name);
        NodeIdentity.open(
                workerDirectory,
                pki.authority(),
                name,
                List.of("127.0.0.1"),
                NodeIdentity.Role.WORKER,
                clock.instant());
        return new WorkerIdentity(workerDirectory, pki.trusted());
    }

    /** TLS with that certificate. */
    NodeTlsContext tls(Supplier<Identity> identity) {
        return new NodeTlsContext(identity, pki.trusted(), clock);
    }

    /** Creates a pod on that node. */
    void createPod(String name, String node) {
        ObjectNode pod = Json.object().put("apiVersion", "v1").put("kind", "Pod");
        pod.putObject("metadata").put("namespace", "default").put("name", name);
        pod.putObject("spec")
                .put("nodeName", node)
                .putArray("containers")
                .addObject()
                .put("name", "c")
                .put("image", "i");
        cluster.create(pod);
    }

    private static <T> T unused(Class<T> port) {
        return port.cast(
                Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, (proxy, method, arguments) -> {
                    throw new IllegalStateException("this test has no " + port);
                }));
    }

    /** Accepts no joining machines, but renews every worker's certificate. */
    private final class Renewing implements NodeJoinService {
        @Override
        public NodeCredentials admit(JoinRequest request, UserInfo caller) {
            throw ApiException.unavailable("nobody joins here", 0);
        }

        @Override
        public String renew(String node, List<String> addresses, String certificateRequest) {
            return Pem.certificate(NodeIdentity.certify(
                    pki.authority(),
                    SigningRequest.verifiedKey(certificateRequest),
                    node,
                    addresses,
                    NodeIdentity.Role.WORKER,
                    clock.instant()));
        }
    }

    /** Renews every lease. */
    private static final class Yes implements NodeLeaseService {
        @Override
        public CompletionStage<Renewal> renew(String node, Duration slower) {
            return CompletableFuture.completedFuture(new Renewal(LEASE, Duration.ZERO));
        }

        @Override
        public void leave(String node) {}

        @Override
        public Optional<Instant> lastRenewal(String node) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        running.forEach(server -> server.stop().toCompletableFuture().join());
        endpoints.forEach(endpoint -> endpoint.stop().toCompletableFuture().join());
    }
}
