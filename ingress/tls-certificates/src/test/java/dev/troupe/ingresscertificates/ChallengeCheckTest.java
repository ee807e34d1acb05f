package dev.troupe.ingresscertificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.httpproxy.EventLoops;
import dev.troupe.ingresscertificates.adapter.ChallengeCheck;
import dev.troupe.testkit.FreePorts;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class ChallengeCheckTest {
    private static final Map<String, String> ANSWERS = Map.of("token", "shop.example token.key");

    private static List<InetSocketAddress> at(int port) {
        return List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    @Test
    void asksUntilTheAnswerIsRight() throws InterruptedException {
        List<String> asked = new CopyOnWriteArrayList<>();
        Vertx vertx = EventLoops.start(1);
        try {
            int port = vertx.createHttpServer()
                    .requestHandler(request -> {
                        asked.add(request.getHeader("Host") + request.path());
                        request.response().end(asked.size() < 3 ? "the application's page" : "token.key");
                    })
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort();
            new ChallengeCheck(at(port), Duration.ZERO, Duration.ofHours(1)).await(ANSWERS);
            assertThat(asked)
                    .hasSizeGreaterThanOrEqualTo(3)
                    .containsOnly("shop.example/.well-known/acme-challenge/token");
        } finally {
            vertx.close().await();
        }
    }

    @Test
    void givesUpOnClosedAndSilentPorts() throws Exception {
        new ChallengeCheck(at(FreePorts.next()), Duration.ZERO, Duration.ofHours(1)).await(ANSWERS);
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            new ChallengeCheck(at(silent.getLocalPort()), Duration.ofHours(1), Duration.ofMillis(100)).await(ANSWERS);
        }
    }
}
