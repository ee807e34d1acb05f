package dev.troupe.ingresscontrollers.gateway;

import static dev.troupe.ingresscontrollers.gateway.GatewayCluster.eventually;
import static dev.troupe.ingresscontrollers.gateway.GatewayRequests.LOCAL;
import static dev.troupe.ingresscontrollers.gateway.GatewayRequests.done;
import static dev.troupe.ingresscontrollers.gateway.GatewayRequests.send;
import static dev.troupe.ingresscontrollers.gateway.GatewayRequests.to;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.httpproxy.EventLoops;
import dev.troupe.ingresscontrollers.gateway.GatewayRequests.Answer;
import dev.troupe.protocol.network.Gateways;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.ResourceLock;

/** What keeps the clients of a Gateway from what is not theirs: other sites and other Gateways. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ResourceLock(GatewayCluster.PORTS)
final class GatewayClientsTest {
    private final GatewayCluster cluster = new GatewayCluster();
    private final Vertx vertx = EventLoops.start(1);
    private final HttpClientAgent client = vertx.createHttpClient();

    @BeforeAll
    void begin() throws Exception {
        cluster.startProxy();
        HttpServer pod = vertx.createHttpServer()
                .webSocketHandler(socket -> {})
                .requestHandler(request -> request.response()
                        .putHeader("Access-Control-Allow-Origin", "*")
                        .end(request.uri()));
        cluster.put("Service", "shop/pod", "spec: {ports: [{port: 80}]}");
        cluster.put("EndpointSlice", "shop/pod", """
                metadata: {labels: {'kubernetes.io/service-name': 'pod'}}, addressType: 'IPv4', ports: [{port: %d}],
                endpoints: [{addresses: ['127.0.0.1']}]""".formatted(
                        done(pod.listen(0, LOCAL)).actualPort()));
    }

    @AfterAll
    void end() throws Exception {
        cluster.close();
        done(vertx.close());
    }

    /** Returns the node's port. */
    private int serve(String name, String filters) {
        cluster.put("HTTPRoute", "shop/" + name, """
                spec: {parentRefs: [{name: '%s'}], rules: [{backendRefs: [{name: 'pod', port: 80}], filters: [%s]}]}""".formatted(name, filters));
        cluster.gateway("shop/" + name, "{name: 'http', port: 80, protocol: 'HTTP'}");
        cluster.awaitConditions("Gateway", "shop/" + name, "/listeners/0", "Programmed=True/Programmed");
        return cluster.at("Service", "shop/gateway-" + name, "/spec/ports/0/targetPort")
                .asInt();
    }

    /** The code, and the headers of CORS without their common prefix. */
    private String cors(int port, HttpMethod method, String origin) throws Exception {
        String[] headers = {
            "Origin", origin, "Access-Control-Request-Method", "PUT", "Access-Control-Request-Headers", "x-a"
        };
        Answer answer = send(client, to(port, "h/", headers).setMethod(method), "");
        assertThat(answer.headers().getAll("Vary")).containsExactly("Origin");
        return answer.code() + " "
                + answer.headers().entries().stream()
                        .map(header -> header.getKey().toLowerCase(Locale.ROOT) + '=' + header.getValue())
                        .filter(header -> header.startsWith("access-control-"))
                        .map(header -> header.substring("access-control-".length()))
                        .sorted()
                        .toList();
    }

    @Test
    void sharesResponsesWithTheListedOrigins() throws Exception {
        int port = serve("listed", """
                {type: 'CORS', cors: {allowOrigins: ['http://a.example:80', 'https://*.b.example'], allowMethods: ['GET', 'PUT'],
                  allowHeaders: ['x-b'], exposeHeaders: ['x-c'], maxAge: 60}}""");
        assertThat(cors(port, HttpMethod.OPTIONS, "http://a.example"))
                .isEqualTo(
                        "204 [allow-headers=x-b, allow-methods=GET, PUT, allow-origin=http://a.example, expose-headers=x-c, max-age=60]");
        assertThat(cors(port, HttpMethod.GET, "https://x.y.b.example"))
                .isEqualTo("200 [allow-origin=https://x.y.b.example, expose-headers=x-c]");
        for (String other : List.of(
                "https://a.example", "https://b.example", "https://xb.example", "https://x.b.example:8443", "null")) {
            assertThat(cors(port, HttpMethod.OPTIONS, other)).isEqualTo("204 []");
            assertThat(cors(port, HttpMethod.GET, other)).isEqualTo("200 []");
        }
    }

    @Test
    void sendsNoWildcardWithCredentials() throws Exception {
        int port = serve("all", """
                {type: 'CORS', cors: {allowOrigins: ['*'], allowMethods: ['*'], allowHeaders: ['*'], exposeHeaders: ['*'],
                  allowCredentials: true}}""");
        assertThat(cors(port, HttpMethod.OPTIONS, "https://a.example:1"))
                .isEqualTo(
                        "204 [allow-credentials=true, allow-headers=x-a, allow-methods=PUT, allow-origin=https://a.example:1, max-age=5]");
    }

    @Test
    void aPortThatPassesToAnotherGatewayLosesItsConnections() throws Exception {
        int port = serve("former", "");
        int other = serve("heir", "{type: 'URLRewrite', urlRewrite: {path: {replaceFullPath: '/heir'}}}");
        WebSocketClient sockets = vertx.createWebSocketClient();
        WebSocket socket = done(sockets.connect(port, LOCAL, "/"));
        String former = cluster.at("Gateway", "shop/former", "/metadata/uid").asText() + ".80.http";
        String heir = cluster.at("Gateway", "shop/heir", "/metadata/uid").asText() + ".80.http";
        cluster.objects.edit(
                Gateways.PORTS,
                map -> map.withObject("/data").put(former, "" + other).put(heir, "" + port));
        eventually(() -> assertThat(socket.isClosed()).isTrue());
        eventually(() -> assertThat(cluster.at("EndpointSlice", "shop/gateway-heir.80.ipv4", "/ports/0/port")
                        .asInt())
                .isEqualTo(port));
        assertThat(send(client, to(port, "h/"), "").body()).isEqualTo("/heir");
        done(sockets.close());
    }
}
