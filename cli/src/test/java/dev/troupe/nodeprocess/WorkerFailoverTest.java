package dev.troupe.nodeprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.cluster.membership.NodeTlsContext;
import dev.troupe.node.remote.ControlNodeAddresses;
import dev.troupe.node.remote.ControlPlaneClient;
import dev.troupe.node.remote.WorkerLease;
import dev.troupe.protocol.feed.Era;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.feed.JournalIdentity;
import dev.troupe.protocol.node.LocalNodeLease;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A worker's clients with several control nodes, over real TLS, while these start and stop. */
class WorkerFailoverTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String WORKER = "w1";

    @TempDir
    private Path directory;

    private ControlNodesUnderTest control;

    @BeforeEach
    void start() throws Exception {
        control = new ControlNodesUnderTest(directory);
    }

    @AfterEach
    void stop() {
        control.close();
    }

    private ControlNodeAddresses servers(String... addresses) {
        return new ControlNodeAddresses(List.of(addresses), directory.resolve("control-nodes"));
    }

    private static void awaitPod(ControlPlaneClient plane, String name) {
        await("the worker hears of " + name)
                .atMost(TIMEOUT)
                .until(() -> plane.feed()
                        .find(new ResourceKey("pods", "default", name))
                        .isPresent());
    }

    /** Repeats the write while no control node answers in time, as an agent does. */
    private static StoredObject run(ControlPlaneClient plane, String pod) {
        return await().atMost(TIMEOUT)
                .ignoreExceptionsMatching(
                        failure -> Failures.cause(failure) instanceof ApiException refusal && refusal.code() == 503)
                .until(() -> runOnce(plane, pod), Objects::nonNull);
    }

    private static StoredObject runOnce(ControlPlaneClient plane, String pod) {
        return plane.objects()
                .write(new WriteRequest.Patch(
                        new ResourceKey("pods", "default", pod),
                        "status",
                        WriteRequest.PatchType.MERGE,
                        Json.write(Json.read("{\"status\":{\"phase\":\"Running\"}}")),
                        WriteOptions.internal("test", Instant.now())))
                .toCompletableFuture()
                .join()
                .object();
    }

    @Test
    void goesOnWithTheControlNodesThatAreLeft() throws Exception {
        String[] addresses = {control.start("c1"), control.start("c2")};
        control.createPod("first", WORKER);
        try (ControlPlaneClient plane =
                ControlPlaneClient.connect(WORKER, servers(addresses), control.tls(control.worker(WORKER)))) {
            awaitPod(plane, "first");
            assertThat(run(plane, "first").tree().at("/status/phase").asText()).isEqualTo("Running");
            // A worker's name determines its first control node; this is its index.
            int first = Math.floorMod(WORKER.hashCode(), addresses.length);
            control.stop(first);
            control.createPod("second", WORKER);
            awaitPod(plane, "second");
            assertThat(run(plane, "second").tree().at("/status/phase").asText()).isEqualTo("Running");
            control.stop(1 - first);
            await("it notices that nobody is left")
                    .atMost(TIMEOUT)
                    .untilAsserted(() -> assertThatThrownBy(() -> runOnce(plane, "first"))
                            .isInstanceOf(CompletionException.class)
                            .cause()
                            .isInstanceOfSatisfying(
                                    ApiException.class,
                                    refusal -> assertThat(refusal.code()).isEqualTo(503)));
            assertThat(plane.feed().find(new ResourceKey("pods", "default", "first")))
                    .as("what it knows it goes on knowing")
                    .isPresent();
        }
    }

    private void startJournal() {
        control.cluster.find(JournalIdentity.KEY).ifPresent(namespace -> control.cluster.erase(namespace.key()));
        ObjectNode namespace = Json.object().put("apiVersion", "v1").put("kind", "Namespace");
        namespace.putObject("metadata").put("name", "kube-system");
        control.cluster.create(namespace);
    }

    @Test
    void aControlNodeWithAnotherJournalRefusesTheWorkerAlsoAfterItsRestart() throws Exception {
        startJournal();
        String address = control.start("c1");
        control.createPod("first", WORKER);
        NodeTlsContext tls = control.tls(control.worker(WORKER));
        try (ControlPlaneClient plane = ControlPlaneClient.connect(WORKER, servers(address), tls)) {
            awaitPod(plane, "first");
        }
        startJournal();

        assertRefused(address, tls);
        Files.delete(directory.resolve("journal"));
        try (ControlPlaneClient plane = ControlPlaneClient.connect(WORKER, servers(address), tls)) {
            awaitPod(plane, "first");
        }
    }

    private void assertRefused(String address, NodeTlsContext tls) {
        AtomicLong attempts = new AtomicLong();
        Supplier<SSLContext> counting = () -> {
            attempts.incrementAndGet();
            return tls.get();
        };
        try (ControlPlaneClient plane = ControlPlaneClient.connect(WORKER, servers(address), counting)) {
            await().atMost(TIMEOUT).until(() -> attempts.get() >= 3);
            assertThat(plane.feed().list(FeedFilter.of("pods")).objects()).isEmpty();
            assertThatThrownBy(() -> runOnce(plane, "first")).hasMessageContaining("no control node answers");
        }
    }

    @Test
    void aWorkerThatHasRestartedRefusesACloneUntilItsFileIsDeleted() throws Exception {
        try (ControlNodesUnderTest clone = control.withAnotherJournal()) {
            control.createPod("first", WORKER);
            clone.createPod("first", WORKER);
            String original = control.start("c1");
            String copy = clone.start("c1");
            NodeTlsContext tls = control.tls(control.worker(WORKER));
            Path file = directory.resolve("seen");
            try (ControlPlaneClient plane = ControlPlaneClient.connect(WORKER, servers(original), tls)) {
                awaitPod(plane, "first");
                await().atMost(TIMEOUT).until(() -> Files.exists(file));
                run(plane, "first");
                await().atMost(TIMEOUT).until(() -> plane.feed().head() == control.cluster.head());
            }

            assertRefused(copy, tls);
            while (clone.cluster.head() <= control.cluster.head()) {
                clone.createPod("other-" + clone.cluster.head(), WORKER);
            }
            assertRefused(copy, tls);

            try (ControlPlaneClient plane = ControlPlaneClient.connect(WORKER, servers(original), tls)) {
                awaitPod(plane, "first");
            }
            Files.delete(file);
            try (ControlPlaneClient plane = ControlPlaneClient.connect(WORKER, servers(copy), tls)) {
                awaitPod(plane, "first");
            }
        }
    }

    @Test
    void aControlNodeThatSaysNothingKeepsNobodysLease() throws Exception {
        AtomicLong renewals = new AtomicLong();
        LocalNodeLease lease = new LocalNodeLease(System::nanoTime);
        // A client that connects to it never gets a response.
        try (ServerSocket mute = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"))) {
            ControlNodeAddresses servers = servers("127.0.0.1:" + mute.getLocalPort(), control.start("c1"));
            try (WorkerLease renewing = WorkerLease.keep(
                    WORKER,
                    lease,
                    servers,
                    control.tls(control.worker(WORKER)),
                    Duration.ofMillis(200),
                    Duration.ofSeconds(1),
                    left -> renewals.incrementAndGet(),
                    Thread.ofPlatform().daemon())) {
                await().atMost(TIMEOUT).until(() -> renewals.get() > 3);
                assertThat(lease.leftNanos()).isLessThanOrEqualTo(ControlNodesUnderTest.LEASE.toNanos());
                control.stop(0);
                await("without a control node the lease ends").atMost(TIMEOUT).until(() -> !lease.valid());
            }
        }
    }

    /** Sends one pod, and ends the feed. Like Troupe 0.1.0, it ignores what the worker has seen. */
    private static void sendFeed(HttpExchange exchange, String pod, long revision) throws IOException {
        String lines = """
                {"type":"ADDED","resource":"pods","object":{"metadata":{"namespace":"default","name":"%s","uid":"SYNCED","resourceVersion":"5"}}}
                {"type":"SYNCED","revision":%d}
                """.formatted(pod, revision);
        exchange.sendResponseHeaders(200, 0);
        try (OutputStream body = exchange.getResponseBody()) {
            body.write(lines.getBytes(StandardCharsets.UTF_8));
        }
    }

    @Test
    void takesNothingFromAFormerControlNodeThatGetsTheEndpoint() throws Exception {
        AtomicLong feeds = new AtomicLong();
        AtomicBoolean moved = new AtomicBoolean();
        HttpsServer endpoint = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        endpoint.setHttpsConfigurator(
                new HttpsConfigurator(control.tls(control.pki()::server).get()));
        endpoint.createContext("/", exchange -> {
            feeds.incrementAndGet();
            boolean restored = !moved.get();
            sendFeed(exchange, restored ? "kept" : "stray", restored ? Era.SIZE + 1 : 7);
        });
        endpoint.start();
        String address = "127.0.0.1:" + endpoint.getAddress().getPort();
        try {
            for (List<String> pods : List.of(List.of("kept"), List.<String>of())) { // the second is after a restart
                try (ControlPlaneClient plane =
                        ControlPlaneClient.connect(WORKER, servers(address), control.tls(control.worker(WORKER)))) {
                    pods.forEach(pod -> awaitPod(plane, pod));
                    moved.set(true);
                    long before = feeds.get();
                    await().atMost(TIMEOUT).until(() -> feeds.get() >= before + 3);
                    assertThat(plane.feed().list(FeedFilter.of("pods")).objects())
                            .extracting(pod -> pod.key().name())
                            .isEqualTo(pods);
                }
            }
        } finally {
            endpoint.stop(0);
        }
    }
}
