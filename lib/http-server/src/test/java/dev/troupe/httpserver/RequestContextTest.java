package dev.troupe.httpserver;

import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.troupe.api.ApiException;
import io.vertx.core.Vertx;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RequestContextTest {
    @Test
    void aResponseMayComeAfterTheServerHasStopped() throws Exception {
        Vertx vertx = Vertx.vertx();
        CompletableFuture<RequestContext> received = new CompletableFuture<>();
        int port = vertx.createHttpServer()
                .requestHandler(request ->
                        received.complete(new RequestContext(request, Vertx.currentContext(), Query.parse(""))))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        try (Socket client = new Socket("127.0.0.1", port)) {
            client.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            received.get();
        } finally {
            vertx.close().await();
        }

        assertThatNoException().isThrownBy(() -> received.get().fail(ApiException.internal("too late")));
    }
}
