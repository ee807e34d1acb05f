package dev.troupe.ingresscontrollers.gateway;

import static dev.troupe.ingresscontrollers.gateway.GatewayRequests.LOCAL;
import static dev.troupe.ingresscontrollers.gateway.GatewayRequests.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.httpproxy.EventLoops;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import java.net.Socket;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** It has a proxy of its own: on a busy machine, the short time limit would close the connections of other tests. */
@ResourceLock(GatewayCluster.PORTS)
final class GatewayIdleClientsTest {
    private final GatewayCluster cluster = new GatewayCluster();
    private final Vertx vertx = EventLoops.start(1);
    private final WebSocketClient sockets = vertx.createWebSocketClient();

    @AfterEach
    void end() throws Exception {
        cluster.close();
        done(vertx.close());
    }

    @Test
    void closesASilentConnectionAndKeepsAWebSocket() throws Exception {
        cluster.startProxy("idle-timeout = 1s");
        HttpServer pod = vertx.createHttpServer().webSocketHandler(ws -> ws.textMessageHandler(ws::writeTextMessage));
        int podPort = done(pod.listen(0, LOCAL)).actualPort();
        cluster.put("Service", "shop/pod", "spec: {ports: [{port: 80}]}");
        cluster.put("EndpointSlice", "shop/pod", """
                metadata: {labels: {'kubernetes.io/service-name': 'pod'}}, addressType: 'IPv4', ports: [{port: %d}],
                endpoints: [{addresses: ['127.0.0.1']}]""".formatted(podPort));
        cluster.put("HTTPRoute", "shop/idle", """
                spec: {parentRefs: [{name: 'idle'}], rules: [{backendRefs: [{name: 'pod', port: 80}]}]}""");
        cluster.gateway("shop/idle", "{name: 'http', port: 80, protocol: 'HTTP'}");
        cluster.awaitConditions("Gateway", "shop/idle", "/listeners/0", "Programmed=True/Programmed");
        int port = cluster.at("Service", "shop/gateway-idle", "/spec/ports/0/targetPort")
                .asInt();

        WebSocket socket = await().atMost(Duration.ofSeconds(60))
                .ignoreExceptions()
                .until(() -> done(sockets.connect(port, LOCAL, "/")), Objects::nonNull);
        try (Socket silent = new Socket(LOCAL, port)) {
            silent.setSoTimeout(20_000);
            assertThat(silent.getInputStream().read()).isEqualTo(-1);
        }
        CompletableFuture<String> echoed = new CompletableFuture<>();
        socket.textMessageHandler(echoed::complete).writeTextMessage("still here");
        assertThat(echoed.get(20, TimeUnit.SECONDS)).isEqualTo("still here");
    }
}
