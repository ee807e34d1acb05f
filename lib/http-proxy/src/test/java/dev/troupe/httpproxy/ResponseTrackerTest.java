package dev.troupe.httpproxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ResponseTrackerTest {
    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void reportsTheEndToAListenerThatComesAfterTheClientHasGone(HttpVersion version) {
        Vertx vertx = Vertx.vertx();
        try {
            CompletableFuture<Void> received = new CompletableFuture<>();
            CompletableFuture<Void> ended = new CompletableFuture<>();
            int port = vertx.createHttpServer()
                    .requestHandler(request -> {
                        request.response()
                                .closeHandler(_ -> vertx.runOnContext(
                                        _ -> ResponseTracker.whenEnded(request, () -> ended.complete(null))));
                        received.complete(null);
                    })
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort();
            var client = vertx.createHttpClient(
                    new HttpClientOptions().setProtocolVersion(version).setHttp2ClearTextUpgrade(false));
            var request = client.request(HttpMethod.GET, port, "127.0.0.1", "/").await();
            request.end();
            assertThat(received).succeedsWithin(Duration.ofMinutes(1));
            request.reset();
            assertThat(ended).succeedsWithin(Duration.ofMinutes(1));
            client.close().await();
        } finally {
            vertx.close().await();
        }
    }
}
