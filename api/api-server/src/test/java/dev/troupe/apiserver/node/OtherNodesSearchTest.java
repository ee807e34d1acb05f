package dev.troupe.apiserver.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.troupe.apiserver.ServerFixture;
import dev.troupe.host.network.Relay;
import dev.troupe.protocol.node.LogSearch;
import io.vertx.core.Vertx;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Searches in the kept logs of another node, which share their connections. */
final class OtherNodesSearchTest {
    private static final LogSearch SEARCH = new LogSearch(
            new LogSearch.Scope("default", "", "", ""),
            "",
            LogSearch.ALL,
            0,
            Long.MAX_VALUE,
            "",
            false,
            LogSearch.ALL,
            false);

    private final ServerFixture server = new ServerFixture();
    private final Vertx vertx = Vertx.vertx();
    private final LogTails tails =
            new NodeClients(vertx, server.ports.link(), InstantSource.system()).logTails(server.nodes, server.cluster);

    OtherNodesSearchTest() throws Exception {}

    @AfterEach
    void stop() {
        vertx.close().await();
        server.close();
    }

    private Answer search() {
        Answer answer = new Answer();
        tails.search(OtherNode.NAME, SEARCH).toCompletableFuture().join().subscribe(answer);
        return answer;
    }

    @Test
    void searchesThatFollowEachOtherNeedFewConnections() throws Exception {
        int searches = 100;
        AtomicInteger threads = new AtomicInteger();
        ThreadFactory twoForEachConnection = work -> {
            threads.incrementAndGet();
            return Thread.ofVirtual().unstarted(work);
        };
        ServerSocketChannel port = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
        try (OtherNode there = new OtherNode(server.link(server.pki, OtherNode.NAME, "127.0.0.1"), server.cluster);
                Relay _ = new Relay(
                        port,
                        new InetSocketAddress("127.0.0.1", there.endpoint.port()),
                        twoForEachConnection,
                        () -> {})) {
            OtherNode.register(server, port.socket().getLocalPort());
            for (int i = 0; i < searches; i++) {
                String line = "line " + i + '\n';
                there.pods.found = () -> BodyPublishers.ofString(line);
                assertThat(search().text.join()).isEqualTo(line);
            }
        }
        assertThat(threads.get() / 2).isLessThan(searches / 4);
    }

    @Test
    void aCancelledSearchStopsOnTheNodeAndLeavesNothingForTheNext() throws Exception {
        try (OtherNode there = OtherNode.of(server);
                SubmissionPublisher<ByteBuffer> endless = new SubmissionPublisher<>()) {
            there.pods.found = () -> endless;
            CompletableFuture<Answer> first = CompletableFuture.supplyAsync(this::search);
            await().until(endless::hasSubscribers);
            endless.submit(StandardCharsets.UTF_8.encode("first\n"));

            first.join().subscription.join().cancel();

            await().until(() -> !endless.hasSubscribers());
            there.pods.found = () -> BodyPublishers.ofString("second\n");
            assertThat(search().text.join()).isEqualTo("second\n");
        }
    }

    @Test
    void anotherNodeAtTheAddressGetsNoSearch() throws Exception {
        try (OtherNode stranger = new OtherNode(server.link(server.pki, "stranger", "127.0.0.1"), server.cluster)) {
            OtherNode.register(server, stranger.endpoint.port());

            assertThatThrownBy(this::search).hasMessageContaining("Get \"https://127.0.0.1:");
            assertThat(stranger.pods.lastSearch).isNull();
        }
    }

    private static final class Answer implements Flow.Subscriber<ByteBuffer> {
        final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
        final CompletableFuture<String> text = new CompletableFuture<>();
        private final StringBuilder received = new StringBuilder();

        @Override
        public void onSubscribe(Flow.Subscription made) {
            made.request(Long.MAX_VALUE);
            subscription.complete(made);
        }

        @Override
        public void onNext(ByteBuffer chunk) {
            received.append(StandardCharsets.UTF_8.decode(chunk));
        }

        @Override
        public void onError(Throwable failure) {
            text.completeExceptionally(failure);
        }

        @Override
        public void onComplete() {
            text.complete(received.toString());
        }
    }
}
