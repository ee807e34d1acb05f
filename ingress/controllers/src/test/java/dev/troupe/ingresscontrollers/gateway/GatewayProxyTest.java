package dev.troupe.ingresscontrollers.gateway;

import static dev.troupe.ingresscontrollers.gateway.GatewayCluster.eventually;
import static dev.troupe.ingresscontrollers.gateway.GatewayRequests.LOCAL;
import static dev.troupe.ingresscontrollers.gateway.GatewayRequests.done;
import static dev.troupe.ingresscontrollers.gateway.GatewayRequests.send;
import static dev.troupe.ingresscontrollers.gateway.GatewayRequests.to;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.httpproxy.EventLoops;
import dev.troupe.ingresscontrollers.gateway.GatewayRequests.Answer;
import dev.troupe.protocol.network.Gateways;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The controller and a node's proxy together, with real clients and pods. Each test has a Gateway of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ResourceLock(GatewayCluster.PORTS)
final class GatewayProxyTest {
    private static final String HTTP = "{name: 'http', port: 8080, protocol: 'HTTP'}";

    private final GatewayCluster cluster = new GatewayCluster();
    private final Vertx vertx = EventLoops.start(1);
    private final HttpClientAgent client = vertx.createHttpClient();
    private final List<String> received = new CopyOnWriteArrayList<>();

    @BeforeAll
    void begin() throws Exception {
        cluster.startProxy();
        for (String name : List.of("a", "b", "c")) {
            HttpServer pod = vertx.createHttpServer()
                    .webSocketHandler(socket -> socket.textMessageHandler(text -> socket.writeTextMessage(name + text)))
                    .requestHandler(request -> request.body().onSuccess(body -> echo(name, request, body)));
            int port = done(pod.listen(0, LOCAL)).actualPort();
            cluster.put("Service", "shop/" + name, "spec: {ports: [{port: 80}]}");
            cluster.put("EndpointSlice", "shop/" + name, """
                    metadata: {labels: {'kubernetes.io/service-name': '%s'}}, addressType: 'IPv4', ports: [{port: %d}],
                    endpoints: [{addresses: ['127.0.0.1']}]""".formatted(name, port));
        }
    }

    private void echo(String name, HttpServerRequest request, Buffer body) {
        received.add(name + ' ' + request.authority().host() + request.uri() + ' ' + body);
        if (request.path().endsWith("/never")) {
            return;
        }
        request.headers()
                .forEach((header, value) -> request.response().headers().add("saw-" + header, value));
        request.response()
                .setChunked(true)
                .putHeader("saw-target", request.authority().host() + request.uri())
                .putHeader("saw-version", request.version().name())
                .putTrailer("grpc-status", "0")
                .end(name);
    }

    @AfterAll
    void end() throws Exception {
        cluster.close();
        done(vertx.close());
    }

    /** Creates a Gateway after its routes, and returns the node's port. */
    private int serve(String name, String listeners) {
        cluster.gateway("shop/" + name, listeners);
        cluster.awaitConditions("Gateway", "shop/" + name, "/listeners/0", "Programmed=True/Programmed");
        return cluster.at("Service", "shop/gateway-" + name, "/spec/ports/0/targetPort")
                .asInt();
    }

    /** {@code ->a} stands for the backend a. */
    private void route(String kind, String name, String spec) {
        cluster.put(
                kind,
                "shop/" + name,
                "spec: {" + spec.replaceAll("->(\\w+)", "backendRefs: [{name: '$1', port: 80}]") + '}');
    }

    private void rules(String gateway, String rules) {
        route("HTTPRoute", gateway, "parentRefs: [{name: '" + gateway + "'}], rules: [" + rules + ']');
    }

    private Answer get(int port, String target, String... headers) throws Exception {
        return send(client, to(port, target, headers), "");
    }

    /** The pod that answers, or the code of the error. */
    private String who(int port, String target, String... headers) throws Exception {
        Answer answer = get(port, target, headers);
        return answer.code() == 200 ? answer.body() : Integer.toString(answer.code());
    }

    @Test
    void prefersTheMostSpecificMatch() throws Exception {
        rules("match", """
                {matches: [{path: {value: '/v1/'}}], ->a},
                {matches: [{path: {value: '/v1'}, queryParams: [{name: 'q', value: 'x y'}]}], ->c},
                {matches: [{path: {value: '/v1'}, headers: [{name: 'Color', value: 'red'}]}], ->b},
                {matches: [{path: {value: '/v1'}, method: 'POST'}, {path: {type: 'Exact', value: '/v1/long'}}], ->c},
                {matches: [{path: {value: '/v1/long'}}, {path: {type: 'RegularExpression', value: '/id/[0-9]+'}}], ->b},
                {matches: [{path: {value: '/v1'}}], ->b}""");
        int port = serve("match", HTTP);
        assertThat(who(port, "h/v1")).isEqualTo("a");
        assertThat(who(port, "h/v10")).isEqualTo("404");
        assertThat(who(port, "h/v1/x?q=x+y")).isEqualTo("c");
        assertThat(who(port, "h/v1/x?q=x+y", "color", "red")).isEqualTo("b");
        assertThat(send(client, to(port, "h/v1", "color", "red").setMethod(HttpMethod.POST), "")
                        .body())
                .isEqualTo("c");
        assertThat(who(port, "h/v1/long")).isEqualTo("c");
        assertThat(who(port, "h/v1/x/../%6cong/er")).isEqualTo("b");
        assertThat(who(port, "h/id/17")).isEqualTo("b");
        assertThat(who(port, "h/id/17x")).isEqualTo("404");
    }

    @Test
    void givesAHostToOneListenerOnly() throws Exception {
        route("HTTPRoute", "all", "parentRefs: [{name: 'hosts', sectionName: 'http'}], rules: [{->a}]");
        route(
                "HTTPRoute",
                "wild",
                "parentRefs: [{name: 'hosts', sectionName: 'wild'}], rules: [{matches: [{path: {value: '/b'}}], ->b}]");
        route("HTTPRoute", "www", """
                parentRefs: [{name: 'hosts', sectionName: 'wild'}], hostnames: ['www.shop.example', 'other.example'],
                rules: [{matches: [{queryParams: [{name: 'c', value: ''}]}], ->c}]""");
        int port = serve("hosts", HTTP + ", {name: 'wild', port: 8080, protocol: 'HTTP', hostname: '*.shop.example'}");
        assertThat(who(port, "shop.example/b")).isEqualTo("a");
        assertThat(who(port, "other.example/?c")).isEqualTo("a");
        assertThat(who(port, "x.y.shop.example/b")).isEqualTo("b");
        assertThat(who(port, "x.shop.example/")).isEqualTo("404");
        assertThat(who(port, "WWW.shop.example/b?c")).isEqualTo("c");
        assertThat(who(port, "www.shop.example/b")).isEqualTo("b");
    }

    @Test
    void appliesFilters() throws Exception {
        rules("filters", """
                {matches: [{path: {value: '/old'}}], ->a, filters: [
                  {type: 'URLRewrite', urlRewrite: {hostname: 'inner', path: {replacePrefixMatch: '/new/'}}},
                  {type: 'RequestHeaderModifier', requestHeaderModifier:
                    {set: [{name: 'Set', value: '1'}], add: [{name: 'Add', value: '2'}], remove: ['Gone']}},
                  {type: 'ResponseHeaderModifier', responseHeaderModifier: {add: [{name: 'Served', value: 'yes'}]}}]},
                {matches: [{path: {value: '/strip'}}], ->a, filters: [{type: 'URLRewrite', urlRewrite: {path: {replacePrefixMatch: '/'}}}]},
                {matches: [{path: {value: '/tls'}}], filters: [{type: 'RequestRedirect', requestRedirect: {scheme: 'https', statusCode: 308}}]},
                {matches: [{path: {value: '/moved'}}],
                 filters: [{type: 'RequestRedirect', requestRedirect: {hostname: 'there', path: {replaceFullPath: '/here'}}}]}""");
        int port = serve("filters", HTTP);
        MultiMap seen = get(port, "h/old/a%20b?x=1", "set", "0", "add", "1", "gone", "1")
                .headers();
        assertThat(seen.get("saw-target")).isEqualTo("inner/new/a%20b?x=1");
        assertThat(seen.getAll("saw-set")).containsExactly("1");
        assertThat(seen.getAll("saw-add")).containsExactly("1", "2");
        assertThat(seen.get("saw-gone")).isNull();
        assertThat(seen.get("saw-x-forwarded-port")).isEqualTo("8080");
        assertThat(seen.get("served")).isEqualTo("yes");
        assertThat(get(port, "h/old/%2e%2e/old/x").headers().get("saw-target")).isEqualTo("inner/new/x");
        assertThat(get(port, "h/strip").headers().get("saw-target")).isEqualTo("h/");
        assertThat(get(port, "h/strip/x/").headers().get("saw-target")).isEqualTo("h/x/");
        Answer secure = get(port, "h/tls/x?y");
        assertThat(secure.code() + " " + secure.headers().get("location")).isEqualTo("308 https://h/tls/x?y");
        Answer moved = get(port, "h/moved/x");
        assertThat(moved.code() + " " + moved.headers().get("location")).isEqualTo("302 http://there:8080/here");
    }

    @Test
    void mirrorsWithTheBodyAndSharesByWeight() throws Exception {
        rules("copies", """
                {matches: [{path: {value: '/copy'}}], ->a, filters: [
                  {type: 'RequestMirror', requestMirror: {backendRef: {name: 'b', port: 80}}},
                  {type: 'RequestMirror', requestMirror: {backendRef: {name: 'c', port: 80}, percent: 0}}]},
                {backendRefs: [{name: 'a', port: 80}, {name: 'b', port: 80, weight: 0}, {name: 'missing', port: 80}]}""");
        int port = serve("copies", HTTP);
        assertThat(send(client, to(port, "h/copy").setMethod(HttpMethod.POST), "order")
                        .body())
                .isEqualTo("a");
        assertThat(who(port, "h/copy/get")).isEqualTo("a");
        eventually(() -> assertThat(received)
                .filteredOn(each -> each.contains("/copy"))
                .containsExactlyInAnyOrder("a h/copy order", "b h/copy order", "a h/copy/get ", "b h/copy/get "));
        Set<String> answers = new HashSet<>();
        for (int i = 0; i < 40; i++) {
            answers.add(who(port, "h/"));
        }
        assertThat(answers).containsExactlyInAnyOrder("a", "500");
    }

    @Test
    void sendsNothingToAServiceThatAsksForTls() throws Exception {
        rules("policy", "{->c}");
        int port = serve("policy", HTTP);
        assertThat(who(port, "h/")).isEqualTo("c");
        String spec = "spec: {targetRefs: [{group: '', kind: 'Service', name: 'c'%s}]}";
        try {
            cluster.put("BackendTLSPolicy", "shop/tls", spec.formatted(""));
            eventually(() -> assertThat(who(port, "h/")).isEqualTo("500"));
            cluster.awaitConditions("HTTPRoute", "shop/policy", "/parents/0", "ResolvedRefs=False/UnsupportedProtocol");
            cluster.put("BackendTLSPolicy", "shop/tls", spec.formatted(", sectionName: 'other'"));
            eventually(() -> assertThat(who(port, "h/")).isEqualTo("c"));
        } finally {
            cluster.objects.erase(GatewayCluster.key("BackendTLSPolicy", "shop/tls"));
        }
    }

    @Test
    void answersWhatItCannotForward() throws Exception {
        rules("errors", """
                {matches: [{path: {value: '/slow'}}], ->a, timeouts: {request: '1m', backendRequest: '200ms'}},
                {matches: [{path: {value: '/patient'}}], ->a, timeouts: {request: '0s'}},
                {matches: [{path: {value: '/guarded'}}], ->a, filters: [{type: 'ExtensionRef'}]},
                {matches: [{path: {value: '/odd'}}], ->a, filters: [{type: 'Odd'}]},
                {matches: [{path: {value: '/later'}}], ->later}, {matches: [{path: {value: '/none'}}]}, {->b}""");
        int port = serve("errors", HTTP);
        assertThat(who(port, "h/slow/never")).isEqualTo("504");
        assertThat(who(port, "h/patient")).isEqualTo("a");
        for (String path : List.of("guarded", "odd", "later", "none")) {
            assertThat(who(port, "h/" + path)).as(path).isEqualTo("500");
        }
        cluster.awaitConditions(
                "HTTPRoute",
                "shop/errors",
                "/parents/0",
                "ResolvedRefs=False/InvalidKind",
                "PartiallyInvalid=True/UnsupportedValue");
        cluster.put("Service", "shop/later", "spec: {ports: [{port: 80}]}");
        eventually(() -> assertThat(who(port, "h/later")).isEqualTo("503"));
        cluster.put(
                "EndpointSlice",
                "shop/later",
                "metadata: {labels: {'kubernetes.io/service-name': 'later'}}, endpoints: [{addresses: ['127.0.0.1']}], ports: "
                        + cluster.at("EndpointSlice", "shop/c", "/ports"));
        eventually(() -> assertThat(who(port, "h/later")).isEqualTo("c"));
    }

    @Test
    void servesGrpcAndWebSocketsOnOnePortUntilTheGatewayGoes() throws Exception {
        route("GRPCRoute", "calls", """
                parentRefs: [{name: 'mixed'}], rules: [{matches: [{method: {service: 'shop.Cart'}}], ->a},
                  {matches: [{method: {service: 'shop.Cart', method: 'Pay'}}], ->b}]""");
        rules("mixed", "{matches: [{path: {value: '/ws'}}], ->c, timeouts: {request: '1m'}}");
        int port = serve("mixed", HTTP);
        HttpClientAgent http2 = vertx.createHttpClient(
                new HttpClientOptions().setProtocolVersion(HttpVersion.HTTP_2).setHttp2ClearTextUpgrade(false));
        List<String> results = new ArrayList<>();
        for (String method : List.of("shop.Cart/Add", "shop.Cart/Pay", "shop.Other/Pay")) {
            Answer answer = send(
                    http2,
                    to(port, "h/" + method, "content-type", "application/grpc").setMethod(HttpMethod.POST),
                    "x");
            results.add(answer.body()
                    + ' '
                    + answer.grpcStatus()
                    + ' '
                    + answer.headers().get("saw-version"));
        }
        assertThat(results).containsExactly("a 0 HTTP_2", "b 0 HTTP_2", " 12 null");

        WebSocketClient sockets = vertx.createWebSocketClient();
        WebSocket socket = done(sockets.connect(port, LOCAL, "/ws"));
        CompletableFuture<String> echoed = new CompletableFuture<>();
        socket.textMessageHandler(echoed::complete).writeTextMessage("!");
        assertThat(echoed.get(20, TimeUnit.SECONDS)).isEqualTo("c!");

        cluster.objects.remove(GatewayCluster.key("Gateway", "shop/mixed"));
        eventually(() -> assertThat(socket.isClosed()).isTrue());
        eventually(() -> assertThat(
                        cluster.objects.existing(GatewayCluster.NODE).metadata().annotation(Gateways.OPEN_PORTS))
                .doesNotContain("" + port));
        done(sockets.close());
    }

    /** The JDK's client asks for HTTP/2 with an upgrade. */
    @Test
    void servesBothFamiliesAndAppliesItsRulesAfterAnUpgrade() throws Exception {
        rules("both", """
                {matches: [{path: {value: '/up'}}], ->a, timeouts: {request: '1m'}},
                {matches: [{path: {value: '/away'}}], filters: [{type: 'RequestRedirect', requestRedirect: {port: 81}}]}""");
        int port = serve("both", HTTP);
        cluster.objects.edit(
                GatewayCluster.NODE,
                node -> node.withArray("/status/addresses")
                        .addObject()
                        .put("type", "InternalIP")
                        .put("address", "::1"));
        for (String host : List.of(LOCAL, "[::1]")) {
            try (HttpClient jdk =
                    HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build()) {
                Function<String, HttpRequest> post =
                        path -> HttpRequest.newBuilder(URI.create("http://" + host + ':' + port + path))
                                .timeout(Duration.ofMinutes(1))
                                .POST(BodyPublishers.ofString("order"))
                                .build();
                await().ignoreExceptionsInstanceOf(ConnectException.class)
                        .untilAsserted(() -> assertThat(jdk.send(post.apply("/up"), BodyHandlers.ofString())
                                        .body())
                                .isEqualTo("a"));
                assertThat(received).contains("a " + host + "/up order");
                assertThat(jdk.send(post.apply("/other"), BodyHandlers.ofString())
                                .statusCode())
                        .isEqualTo(404);
                assertThat(jdk.send(post.apply("/away"), BodyHandlers.ofString())
                                .headers()
                                .firstValue("location"))
                        .hasValue("http://" + host + ":81/away");
            }
        }
    }

    private Answer secure(int port, String serverName, String host) throws Exception {
        HttpClientAgent tls = vertx.createHttpClient(new HttpClientOptions()
                .setSsl(true)
                .setTrustAll(true)
                .setVerifyHost(false)
                .setForceSni(true));
        try {
            return send(tls, to(port, serverName + '/', "Host", host), "");
        } finally {
            done(tls.close());
        }
    }

    @Test
    void selectsAndRenewsCertificates() throws Exception {
        cluster.certificate("shop/one", "one.example");
        cluster.certificate("shop/two", "two.example");
        cluster.certificate("shop/bank", "bank.example");
        rules("tls", "{->a}");
        int port = serve("tls", """
                {name: 'all', port: 443, protocol: 'HTTPS', tls: {certificateRefs: [{name: 'one'}, {name: 'two'}]}},
                {name: 'bank', port: 443, protocol: 'HTTPS', hostname: 'bank.example', tls: {certificateRefs: [{name: 'bank'}]}}""");
        assertThat(secure(port, "any.example", "any.example").certificate()).isEqualTo("CN=one.example");
        assertThat(secure(port, "two.example", "one.example").certificate()).isEqualTo("CN=two.example");
        assertThat(secure(port, "bank.example", "bank.example").body()).isEqualTo("a");
        assertThat(secure(port, "one.example", "bank.example").code()).isEqualTo(421);
        cluster.certificate("shop/bank", "renewed.example");
        eventually(() -> assertThat(secure(port, "bank.example", "bank.example").certificate())
                .isEqualTo("CN=renewed.example"));
    }
}
