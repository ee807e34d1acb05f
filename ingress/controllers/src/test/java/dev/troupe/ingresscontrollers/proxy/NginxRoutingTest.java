package dev.troupe.ingresscontrollers.proxy;

import static dev.troupe.ingresscontrollers.proxy.IngressCluster.done;
import static dev.troupe.ingresscontrollers.proxy.IngressCluster.ingress;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.ingresscontrollers.proxy.IngressCluster.Answer;
import dev.troupe.protocol.network.IngressClasses;
import dev.troupe.testkit.Metrics;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.WebSocketClient;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The annotations of ingress-nginx that change where a request goes, and what the pod gets. */
final class NginxRoutingTest {
    private final IngressCluster cluster = new IngressCluster("");

    @AfterEach
    void stop() {
        cluster.close();
    }

    private String outcome(String url, String... headers) {
        return cluster.get(url, headers).outcome();
    }

    @Test
    void anIngressWithoutAnnotationsGetsOnlyTheDefaultsOfItsClass() {
        ObjectNode plain = ingress("shop/a", "a /app web ImplementationSpecific");
        plain.withObject("/spec").putArray("tls").addObject().putArray("hosts").add("a");

        cluster.serve(plain);
        cluster.serve("shop/b", "b / web");
        assertThat(outcome("http://a/app")).isEqualTo("200 /app");
        assertThat(outcome("http://a/apple")).isEqualTo("404");
        assertThat(cluster.get("https://a/app").headers().names())
                .noneMatch(name -> name.matches("(?i)strict.*|seen-x-(scheme|request-id)"));

        cluster.ingressClass("troupe", "ssl-redirect=true", "hsts=true");
        cluster.serve("shop/solver", "a /.well-known/acme-challenge/token web Exact");
        assertThat(outcome("http://a/app/?x=1")).isEqualTo("308 https://a/app/?x=1");
        assertThat(outcome("http://a/.well-known/acme-challenge/token")).startsWith("200 ");
        assertThat(outcome("http://b/")).as("it has no certificate").isEqualTo("200 /");
        assertThat(cluster.get("http://b/").header("strict-transport-security")).isEmpty();
        Answer secure = cluster.get("https://a/apple", "Proxy", "x");
        assertThat(secure.header("strict-transport-security")).isEqualTo("max-age=31536000; includeSubDomains");
        assertThat(List.of(secure.seen("x-scheme"), secure.seen("proxy"))).containsExactly("https", "");
        assertThat(secure.seen("x-request-id")).matches("[0-9a-f]{32}");

        plain.withObject("/metadata/annotations").put(IngressClasses.NGINX + "ssl-redirect", "false");
        cluster.serve(plain);
        assertThat(outcome("http://a/app")).isEqualTo("200 /app");
    }

    @Test
    void redirects() {
        cluster.serve("shop/a", "a / web", "force-ssl-redirect=true", "app-root=/ui");
        cluster.serve("shop/b", "b / web", "permanent-redirect=https://new.example$request_uri");
        cluster.serve("shop/c", "c / web", "temporal-redirect=https://new.example/", "temporal-redirect-code=307");
        cluster.serve("shop/d", "www.d / web", "from-to-www-redirect=true");
        cluster.serve("shop/e", "e /old/(.*) web", "rewrite-target=https://new.example/$1");
        assertThat(outcome("http://a/x")).isEqualTo("308 https://a/x");
        assertThat(outcome("https://a/")).isEqualTo("302 https://a/ui");
        assertThat(outcome("https://a/ui")).isEqualTo("200 /ui");
        assertThat(outcome("http://b/x?y=1")).isEqualTo("301 https://new.example/x?y=1");
        assertThat(outcome("http://c/x")).isEqualTo("307 https://new.example/");
        assertThat(outcome("http://d/x")).isEqualTo("308 http://www.d/x");
        assertThat(outcome("http://e/old/x%0d%0a?y")).isEqualTo("302 https://new.example/x%0D%0A?y");

        cluster.serve("shop/own", "d / web");
        assertThat(outcome("http://d/x")).isEqualTo("200 /x");
    }

    @Test
    void rewritesWithoutChangingWhatThePathMeans() {
        cluster.serve("shop/a", "a /api(/|$)(.*) web", "rewrite-target=/$2", "x-forwarded-prefix=/api");
        cluster.serve("shop/b", "b /files(.*) web", "rewrite-target=/public/$1");
        cluster.serve("shop/c", "c /find/(.*) web", "rewrite-target=/search?q=$1");
        cluster.serve("shop/d", "d /all web", "rewrite-target=/");
        Map.of(
                        "a/api", "200 /",
                        "a/API/x?y=1", "200 /x?y=1",
                        "a/apix", "404",
                        "a/api/a%20b%3F%C3%BC", "200 /a%20b%3F%C3%BC",
                        "a/api/a%2Fb%252F%3Bc;d", "200 /a%2Fb%252F%3Bc;d",
                        "a/api/%%32e%%32e/x", "200 /%252e%252e/x",
                        "b/files../secret", "400",
                        "b/files..;/secret", "400",
                        "c/find/a&admin=1?page=2", "200 /search?q=a%26admin%3D1&page=2",
                        "d/all/x", "200 /")
                .forEach((url, expected) ->
                        assertThat(outcome("http://" + url)).as(url).isEqualTo(expected));
        assertThat(cluster.get("http://a/api/x").seen("x-forwarded-prefix")).isEqualTo("/api");
    }

    @Test
    void theLongerPathWinsAndOtherIngressesKeepTheirMeaning() {
        cluster.service("shop/api", cluster.pod("api", false));
        cluster.serve("shop/a", "a / web");
        cluster.serve("shop/b", "a /v[0-9]+/ api", "use-regex=true");
        cluster.serve("shop/c", "a /v1/status/all web");
        cluster.serve("shop/d", "a /x/(?!open).* api", "use-regex=true");
        assertThat(Stream.of("/v12/x", "/vx/", "/v1/status/all", "/V1/STATUS/ALL")
                        .map(path -> cluster.get("http://a" + path).seen("pod")))
                .containsExactly("api", "web", "web", "api");
        assertThat(outcome("http://a/x/closed")).as("RE2 has no lookahead").isEqualTo("403");
    }

    @Test
    void anExpensiveExpressionCostsItsRequestOnly() {
        cluster.serve("shop/a", "a /(.*a){150}b web", "use-regex=true");
        cluster.serve("shop/b", "b /(.*) web", "use-regex=true");
        Answer refused = cluster.get("http://a/" + "a".repeat(60_000));
        assertThat(refused.code() + " " + refused.body())
                .startsWith("400 this request is too long for the regular expressions");
        assertThat(outcome("http://a/" + "a".repeat(150) + "b")).startsWith("200 ");
        assertThat(cluster.get("http://b/" + "a".repeat(6_000)).code()).isEqualTo(200);
    }

    @Test
    void limitsBodiesWithAndWithoutALength() {
        cluster.serve("shop/a", "a / web", "proxy-body-size=1k");
        for (int bytes : new int[] {1025, 1024}) {
            String body = "x".repeat(bytes);
            String expected = bytes == 1024 ? "1024 bytes" : "the body has more than 1024 bytes\n";
            assertThat(done(cluster.send("POST", "http://a/" + bytes, request -> request.send(body)))
                            .body())
                    .isEqualTo(expected);
            Answer chunked = done(cluster.send("POST", "http://a/" + bytes, request -> {
                request.setChunked(true).write(body.substring(1));
                request.end("x");
                return request.response();
            }));
            assertThat(chunked.body()).isEqualTo(expected);
            assertThat(chunked.code()).isEqualTo(bytes == 1024 ? 200 : 413);
        }
        assertThat(cluster.received).containsExactly("web /1024", "web /1024");
    }

    @Test
    void aWebSocketPassesALimitOfBodies() {
        cluster.service(
                "shop/socket",
                cluster.server(
                        false,
                        request -> request.toWebSocket()
                                .onSuccess(socket -> socket.textMessageHandler(socket::writeTextMessage))));
        cluster.serve("shop/a", " / socket", "proxy-body-size=1");
        Promise<String> echo = Promise.promise();
        WebSocketClient client = cluster.vertx.createWebSocketClient();
        client.connect(cluster.http, "127.0.0.1", "/")
                .compose(socket -> socket.textMessageHandler(echo::complete).writeTextMessage("hello"))
                .onFailure(echo::fail);
        assertThat(done(echo.future())).isEqualTo("hello");
        done(client.close());
    }

    @Test
    void aPodGetsTheTimeThatItsIngressNames() {
        cluster.service("shop/silent", cluster.server(false, request -> {}));
        cluster.serve("shop/a", "a / silent", "proxy-read-timeout=1");
        assertThat(outcome("http://a/"))
                .as("before the usual minute, for which the client does not wait")
                .isEqualTo("504");
    }

    @Test
    void speaksTheBackendsProtocol() {
        cluster.service("shop/secure", cluster.pod("secure", true));
        cluster.serve(
                "shop/a", "a / secure", "backend-protocol=HTTPS", "upstream-vhost=$service_name.$namespace.svc:81");
        cluster.serve("shop/b", "b / web", "backend-protocol=GRPC");
        cluster.serve("shop/c", "c / secure", "backend-protocol=grpcs");
        assertThat(Stream.of("a", "b", "c")
                        .map(host -> cluster.get("http://" + host + "/").seen("protocol")))
                .containsExactly("HTTP_1_1 TLS", "HTTP_2", "HTTP_2 TLS");
        assertThat(cluster.get("http://a/").seen("host")).isEqualTo("secure.shop.svc:81");
    }

    @Test
    void allowsCredentialsOnlyToNamedOrigins() {
        cluster.serve("shop/a", "a / web", "enable-cors=true");
        cluster.serve(
                "shop/b",
                "b / web",
                "enable-cors=true",
                "cors-allow-origin=https://*.shop.example, http://x",
                "denylist-source-range=127.0.0.1");
        Answer any = cluster.get("http://a/", "Origin", "https://other.example");
        assertThat(any.header("access-control-allow-origin")).isEqualTo("https://other.example");
        assertThat(any.header("access-control-allow-credentials")).isEmpty();

        Answer asked = done(cluster.send(
                "OPTIONS",
                "http://b/",
                HttpClientRequest::send,
                "Origin",
                "https://my.shop.example",
                "Access-Control-Request-Method",
                "PUT"));
        assertThat(asked.code()).isEqualTo(204);
        assertThat(asked.header("access-control-allow-credentials")).isEqualTo("true");
        assertThat(asked.header("access-control-allow-methods")).contains("PUT");
        assertThat(Stream.of("http://x", "https://a.b.shop.example", "https://myshop.example")
                        .map(origin ->
                                cluster.get("http://b/", "Origin", origin).header("access-control-allow-origin")))
                .containsExactly("http://x", "", "");
    }

    private Set<String> pods(String url, String... headers) {
        return IntStream.range(0, 40)
                .mapToObj(_ -> cluster.get(url, headers).seen("pod"))
                .collect(Collectors.toSet());
    }

    @Test
    void aCookieOrAKeyKeepsItsPod() {
        cluster.service("shop/two", cluster.pod("one", false), cluster.pod("other", false));
        cluster.serve(
                "shop/a", "a /app two", "affinity=cookie", "session-cookie-name=route", "session-cookie-max-age=60");
        cluster.serve("shop/b", "b / two", "upstream-hash-by=$arg_file");
        Answer first = cluster.get("https://a/app", "Cookie", "route=gone");
        assertThat(first.header("set-cookie")).matches("route=[0-9a-f]+; Path=/app; Max-Age=60; Secure; HttpOnly");
        String cookie = "x=1; " + first.header("set-cookie").split(";", -1)[0];
        assertThat(pods("http://a/app", "Cookie", cookie)).containsExactly(first.seen("pod"));
        assertThat(cluster.get("http://a/app", "Cookie", cookie).header("set-cookie"))
                .isEmpty();
        assertThat(pods("http://a/app")).hasSize(2);
        assertThat(pods("http://b/?file=1")).hasSize(1);
        assertThat(IntStream.range(0, 40)
                        .mapToObj(file -> cluster.get("http://b/?file=" + file).seen("pod"))
                        .distinct())
                .hasSize(2);
    }

    @Test
    void aCanaryTakesRequestsOfItsNamespacesIngress() {
        cluster.service("shop/next", cluster.pod("next", false));
        cluster.service("bank/next", cluster.pod("foreign", false));
        cluster.serve("bank/canary", "a / next", "canary=true", "canary-weight=100");
        cluster.serve(
                "shop/canary",
                "a / next",
                "canary=true",
                "canary-by-header=Try",
                "canary-by-cookie=try",
                "canary-weight=50");
        assertThat(outcome("http://a/")).isEqualTo("404");

        cluster.serve("shop/main", "a / web", "affinity=cookie");
        assertThat(pods("http://a/")).containsExactlyInAnyOrder("web", "next");
        assertThat(pods("http://a/", "Try", "never", "Cookie", "try=always")).containsExactly("web");
        assertThat(pods("http://a/", "Try", "maybe", "Cookie", "try=always")).containsExactly("next");
        String cookie =
                cluster.get("http://a/", "Try", "always").header("set-cookie").split(";", -1)[0];
        assertThat(pods("http://a/", "Cookie", cookie)).containsExactly("next");

        cluster.serve(
                "shop/canary", "a / next", "canary=true", "canary-by-header=Team", "canary-by-header-pattern=^qa-");
        assertThat(pods("http://a/", "Team", "qa-1")).containsExactly("next");
        assertThat(pods("http://a/", "Team", "always")).containsExactly("web");
        cluster.serve("shop/canary", "a / absent", "canary=true", "canary-weight=100");
        assertThat(pods("http://a/")).containsExactly("web");
    }

    @Test
    void limitsTheRequestsOfAClient() {
        BlockingQueue<HttpServerRequest> held = new LinkedBlockingQueue<>();
        cluster.service("shop/slow", cluster.server(false, held::add));
        cluster.serve("shop/a", "a / web", "limit-rpm=1", "limit-burst-multiplier=3");
        cluster.serve("shop/b", "b / web", "limit-rpm=1", "limit-burst-multiplier=1", "limit-whitelist=127.0.0.0/8");
        cluster.serve("shop/c", "c / slow", "limit-connections=1");
        assertThat(IntStream.range(0, 5).map(_ -> cluster.get("http://a/").code()))
                .containsExactly(200, 200, 200, 200, 503);
        assertThat(IntStream.range(0, 5).map(_ -> cluster.get("http://b/").code()))
                .containsOnly(200);

        for (int round = 0; round < 2; round++) {
            Future<Answer> running = cluster.send("GET", "http://c/", HttpClientRequest::send);
            HttpServerRequest atPod =
                    Awaitility.await().atMost(IngressCluster.TIMEOUT).until(held::poll, Objects::nonNull);
            assertThat(outcome("http://c/")).isEqualTo("503");
            atPod.response().end();
            assertThat(done(running).code()).isEqualTo(200);
        }
    }

    @Test
    void countsRequestsWhileTheirIngressExists() {
        cluster.serve("shop/counted", "a / web", "proxy-body-size=1");
        cluster.get("http://a/");
        cluster.get("http://a/");
        done(cluster.send("POST", "http://a/", request -> request.send("xx")));
        assertThat(List.of(requests("200"), requests("413"), durations())).containsExactly(2.0, 1.0, 3.0);

        cluster.objects.remove(new ResourceKey(Resources.INGRESSES, "shop", "counted"));
        cluster.settle();
        assertThat(List.of(requests("200"), durations())).containsOnly(0.0);
    }

    private double requests(String code) {
        return Metrics.value(
                cluster.proxy.traffic().collect(),
                "troupe_proxy_requests",
                "kind",
                "Ingress",
                "namespace",
                "shop",
                "route",
                "counted",
                "service",
                "shop/web",
                "code",
                code);
    }

    private double durations() {
        return Metrics.value(
                cluster.proxy.traffic().collect(),
                "troupe_proxy_response_duration_seconds",
                "kind",
                "Ingress",
                "namespace",
                "shop",
                "route",
                "counted");
    }

    @Test
    void aRuleWithoutAPathHasTheRoot() {
        cluster.serve("shop/a", "a  web ImplementationSpecific", "rewrite-target=/");
        assertThat(cluster.get("http://a/static/app.js").outcome()).isEqualTo("200 /static/app.js");
    }
}
