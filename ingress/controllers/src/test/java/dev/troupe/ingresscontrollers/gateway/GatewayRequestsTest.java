package dev.troupe.ingresscontrollers.gateway;

import static dev.troupe.ingresscontrollers.gateway.GatewayRequests.LOCAL;
import static dev.troupe.ingresscontrollers.gateway.GatewayRequests.done;
import static dev.troupe.ingresscontrollers.gateway.GatewayRequests.send;
import static dev.troupe.ingresscontrollers.gateway.GatewayRequests.to;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.httpproxy.EventLoops;
import dev.troupe.ingresscontrollers.gateway.GatewayRequests.Answer;
import dev.troupe.proxy.ingress.adapter.ServerOptions;
import io.vertx.core.Vertx;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpVersion;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Unusual requests of a client with HTTP/2. Pods answer with the target and the cookie that they got. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ResourceLock(GatewayCluster.PORTS)
final class GatewayRequestsTest {
    private final GatewayCluster cluster = new GatewayCluster();
    private final Vertx vertx = EventLoops.start(1);
    private final HttpClientAgent client = vertx.createHttpClient(new HttpClientOptions()
            .setProtocolVersion(HttpVersion.HTTP_2)
            .setHttp2ClearTextUpgrade(false)
            .setInitialSettings(new Http2Settings().setMaxHeaderListSize(1_000_000)));
    private int port;

    @BeforeAll
    void begin() throws Exception {
        cluster.startProxy();
        HttpServer pod = vertx.createHttpServer(ServerOptions.options(LOCAL).setHttp2ClearTextEnabled(true))
                .requestHandler(request -> request.response()
                        .putHeader("location", request.uri())
                        .putHeader("set-cookie", request.headers().getAll("cookie"))
                        .end());
        cluster.put(
                "Service",
                "shop/a",
                "spec: {ports: [{port: 80}, {name: 'two', port: 82, appProtocol: 'kubernetes.io/h2c'}]}");
        cluster.put("EndpointSlice", "shop/a", """
                metadata: {labels: {'kubernetes.io/service-name': 'a'}}, addressType: 'IPv4',
                ports: [{port: %1$d}, {name: 'two', port: %1$d}], endpoints: [{addresses: ['127.0.0.1']}]""".formatted(
                        done(pod.listen(0, LOCAL)).actualPort()));
        cluster.put("HTTPRoute", "shop/open", """
                spec: {parentRefs: [{name: 'odd'}], rules: [{backendRefs: [{name: 'a', port: 80}]},
                  {matches: [{path: {value: '/two'}}], backendRefs: [{name: 'a', port: 82}]},
                  {matches: [{path: {value: '/old'}}], backendRefs: [{name: 'a', port: 80}],
                   filters: [{type: 'URLRewrite', urlRewrite: {path: {replacePrefixMatch: '/new'}}}]},
                  {matches: [{queryParams: [{name: 'q', value: '\u00fc'}]}],
                   filters: [{type: 'RequestRedirect', requestRedirect: {scheme: 'https'}}]}]}""");
        cluster.put("HTTPRoute", "shop/guarded", """
                spec: {parentRefs: [{name: 'odd'}], rules: [{matches: [{path: {value: '/admin'}}],
                  backendRefs: [{name: 'a', port: 80}], filters: [{type: 'ExternalAuth'}]}]}""");
        cluster.gateway("shop/odd", "{name: 'http', port: 8080, protocol: 'HTTP'}");
        cluster.awaitConditions("Gateway", "shop/odd", "/listeners/0", "Programmed=True/Programmed");
        port = cluster.at("Service", "shop/gateway-odd", "/spec/ports/0/targetPort")
                .asInt();
    }

    @AfterAll
    void end() throws Exception {
        cluster.close();
        done(vertx.close());
    }

    @ParameterizedTest
    @CsvSource({
        "//admin,500 null",
        "/admin%2Fx,400 null",
        "/old/..%2Fold,400 null",
        "/admin/../x,200 /x",
        "//old/a%2Fb,200 /new/a%2Fb",
        "/old/\u00c3\u00bc?\u00fc,200 /new/\u00c3\u00bc?\u00fc",
        "/two/\u00c3\u00bc?\u00fc,200 /two/\u00c3\u00bc?\u00fc",
        "/\u00c3\u00bc?q=\u00c3\u00bc,302 https://h/\u00c3\u00bc?q=\u00c3\u00bc",
    })
    void aTargetKeepsItsMeaningAndItsBytes(String target, String expected) throws Exception {
        Answer answer = send(client, to(port, 'h' + target), "");
        assertThat(answer.code() + " " + answer.headers().get("location")).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"h/", "h/two"})
    void largeHeadersPassInBothDirections(String target) throws Exception {
        String cookie = "login=" + "x".repeat(60_000);
        assertThat(send(client, to(port, target, "cookie", cookie), "")
                        .headers()
                        .get("set-cookie"))
                .isEqualTo(cookie);
    }

    @Test
    void aRouteWithOnlyAnUnknownFilterIsNotAcceptedButKeepsItsRequests() throws Exception {
        cluster.awaitConditions("HTTPRoute", "shop/guarded", "/parents/0", "Accepted=False/UnsupportedValue");
        assertThat(send(client, to(port, "h/admin"), "").code()).isEqualTo(500);
    }
}
