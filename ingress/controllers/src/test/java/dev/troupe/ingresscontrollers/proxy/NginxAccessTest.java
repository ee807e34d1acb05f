package dev.troupe.ingresscontrollers.proxy;

import static dev.troupe.ingresscontrollers.proxy.IngressCluster.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.ingresscontrollers.proxy.IngressCluster.Answer;
import dev.troupe.protocol.network.IngressClasses;
import dev.troupe.routes.ingress.IngressProblems;
import io.vertx.core.MultiMap;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The annotations of ingress-nginx that decide who may reach an Ingress. */
final class NginxAccessTest {
    private final IngressCluster cluster = new IngressCluster("");
    private final List<MultiMap> asked = new CopyOnWriteArrayList<>();

    /** Answers with the status in the cookie, and 401 without one. */
    private final int login = cluster.server(false, request -> {
        asked.add(MultiMap.caseInsensitiveMultiMap()
                .addAll(request.headers())
                .add("uri", request.method() + " " + request.uri()));
        request.response()
                .setStatusCode(Integer.parseInt(Objects.requireNonNullElse(request.getHeader("Cookie"), "401")))
                .putHeader("X-User", "ann")
                .putHeader("X-Secret", "1")
                .putHeader("Set-Cookie", "renewed=1")
                .putHeader("WWW-Authenticate", "Bearer")
                .end("the service's own page");
    });

    @AfterEach
    void stop() {
        cluster.close();
    }

    private int code(String url, String... headers) {
        return cluster.get(url, headers).code();
    }

    private static String[] as(String credentials) {
        return new String[] {
            "Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8))
        };
    }

    @Test
    void admitsByAddressWhateverTheClientClaims() {
        cluster.serve("shop/a", "a / web", "whitelist-source-range=192.0.2.0/24, 127.0.0.1");
        cluster.serve("shop/b", "b / web", "allowlist-source-range=192.0.2.0/24");
        cluster.serve("shop/c", "c / web", "allowlist-source-range=127.0.0.0/8", "denylist-source-range=127.0.0.1/32");
        cluster.serve("shop/d", "d / web", "allowlist-source-range=127.0.0.1, office");
        assertThat(Stream.of("a", "b", "c", "d")
                        .map(host -> code("http://" + host + "/", "X-Forwarded-For", "192.0.2.7")))
                .containsExactly(200, 403, 403, 403);
        assertThat(cluster.get("http://d/").body()).contains("(office is no address or range)");
    }

    @Test
    void noSpellingLeadsAroundAGuard() {
        cluster.serve("shop/a", "a / web");
        cluster.serve("shop/b", "a /admin web ImplementationSpecific", "denylist-source-range=0.0.0.0/0");
        cluster.serve("shop/c", "a /files/.* web", "denylist-source-range=192.0.2.1");
        assertThat(Stream.of(
                                "/admin",
                                "/administrator",
                                "//admin",
                                "/x/../%61dmin",
                                "/;/admin",
                                "/%2Fadmin",
                                "/files/x")
                        .map(path -> code("http://a" + path)))
                .containsExactly(403, 403, 403, 403, 400, 400, 403);
        assertThat(cluster.received).isEmpty();
    }

    @Test
    void asksForThePasswordsThatTheSecretHasNow() {
        cluster.serve("shop/a", "a / web", "auth-type=basic", "auth-secret=users", "auth-realm=The \"shop\"");
        assertThat(code("http://a/", as("ann:open"))).isEqualTo(503);

        cluster.secret("shop/users", "auth", "# users\nann:$apr1$0U5GJ9PZ$o1lI4rLuwDyzCaE2S2hGE.\r\nbob:$argon2id$x\n");
        assertThat(cluster.get("http://a/").header("www-authenticate")).isEqualTo("Basic realm=\"The shop\"");
        assertThat(Stream.of("ann:shut", "ann:", "eve:open", "ann", "bob:x", "ann:open", "ann:open")
                        .map(who -> code("http://a/", as(who))))
                .containsExactly(401, 401, 401, 401, 500, 200, 200);
        assertThat(cluster.get("http://a/", as("ann:open")).seen("authorization"))
                .isEmpty();

        cluster.secret("shop/users", "auth", "ann:{PLAIN}new");
        assertThat(List.of(code("http://a/", as("ann:open")), code("http://a/", as("ann:new"))))
                .containsExactly(401, 200);
    }

    @Test
    void aSecretMayHaveAKeyForEachUserButNotAnotherNamespace() {
        cluster.secret("shop/users", "ann", "{PLAIN}open");
        cluster.secret("bank/users", "auth", "ann:{PLAIN}open");
        cluster.serve("shop/a", "a / web", "auth-type=basic", "auth-secret=shop/users", "auth-secret-type=auth-map");
        cluster.serve("shop/b", "b / web", "auth-type=basic", "auth-secret=bank/users");
        assertThat(List.of(code("http://a/", as("ann:open")), code("http://b/", as("ann:open"))))
                .containsExactly(200, 403);
    }

    @Test
    void allGuardsMustAgreeUnlessOneSuffices() {
        cluster.secret("shop/users", "auth", "ann:{PLAIN}open");
        String outside = "auth-url=http://login.example:" + login;
        for (String satisfy : List.of("all", "any")) {
            String[] guards = {
                "auth-type=basic", "auth-secret=users", "satisfy=" + satisfy, "allowlist-source-range=127.0.0.1"
            };
            cluster.serve("shop/a", "listed / web", guards);
            guards[3] = "allowlist-source-range=192.0.2.1";
            cluster.serve("shop/b", "unlisted / web", guards);
            guards[3] = outside;
            cluster.serve("shop/c", "both / web", guards);
            assertThat(List.of(
                            code("http://listed/"),
                            code("http://unlisted/"),
                            code("http://unlisted/", as("ann:open")),
                            code("http://both/", as("ann:open")),
                            code("http://both/", "Cookie", "200")))
                    .isEqualTo(
                            satisfy.equals("all")
                                    ? List.of(401, 403, 403, 401, 401)
                                    : List.of(200, 401, 200, 200, 200));
        }
    }

    @Test
    void anExternalServiceDecidesAndNamesTheUser() {
        cluster.service("shop/login", login);
        cluster.serve(
                "shop/a",
                "a / web",
                "auth-url=http://login.shop.svc.cluster.local/check",
                "auth-response-headers=X-User, X-Groups");
        Answer passed = done(cluster.send(
                "POST",
                "http://a/public/../x?y=1",
                request -> request.send("body"),
                "Cookie",
                "200",
                "X-User",
                "root",
                "X_User",
                "root",
                "X-Groups",
                "admins",
                "X-Forwarded-Uri",
                "/public"));
        assertThat(Stream.of("x-user", "x_user", "x-groups", "x-secret").map(passed::seen))
                .containsExactly("ann", "", "", "");
        assertThat(List.of(passed.body(), passed.header("set-cookie"))).containsExactly("4 bytes", "renewed=1");
        assertThat(Stream.of("uri", "x-original-url", "x-original-method", "x-forwarded-uri")
                        .map(asked.getFirst()::get))
                .containsExactly("GET /check", "http://a/x?y=1", "POST", "/x?y=1");

        assertThat(Stream.of("401", "403", "302", "404").map(status -> code("http://a/", "Cookie", status)))
                .containsExactly(401, 403, 500, 500);
        assertThat(cluster.get("http://a/").header("www-authenticate")).isEqualTo("Bearer");
        cluster.objects.remove(new ResourceKey(Resources.SERVICES, "shop", "login"));
        cluster.settle();
        assertThat(code("http://a/", "Cookie", "200")).isEqualTo(500);
        assertThat(cluster.received).containsExactly("web /x");
    }

    @Test
    void aServiceOfAnotherNamespaceNeedsTheClassesConsent() {
        cluster.service("sso/login", login);
        cluster.serve("shop/a", "a / web", "auth-url=http://login.sso.svc/", IngressClasses.AUTH_NAMESPACES + "=*");
        assertThat(cluster.get("http://a/", "Cookie", "200").body()).contains("does not list the namespace shop");
        cluster.ingressClass("troupe", IngressClasses.AUTH_NAMESPACES + "=bank, sso");
        cluster.settle();
        assertThat(code("http://a/", "Cookie", "200")).isEqualTo(200);
    }

    @Test
    void aServiceOfAnotherNamespaceDecidesWhoMayAskIt() {
        ResourceKey service = new ResourceKey(Resources.SERVICES, "sso", "login");
        cluster.service("sso/login", login);
        // Version 0.4.0 has created the class nginx like this.
        cluster.ingressClass("troupe", IngressClasses.AUTH_NAMESPACES + "=*");
        cluster.serve("shop/a", "a / web", "auth-url=http://login.sso.svc/");
        JsonNode ingress = cluster.objects
                .existing(new ResourceKey(Resources.INGRESSES, "shop", "a"))
                .view();
        assertThat(code("http://a/", "Cookie", "200")).isEqualTo(403);
        assertThat(asked).isEmpty();
        assertThat(IngressProblems.of(ingress, "shop", cluster.objects))
                .map(IngressProblems.Problem::message)
                .containsExactly("this Ingress is closed: auth-url names the Service sso/login, whose annotation"
                        + " troupe.dev/auth-namespaces does not list the namespace shop");

        List<Integer> codes = new ArrayList<>();
        for (String allowed : List.of("blog, shop", "blog, shopping", "*", "")) {
            cluster.objects.edit(
                    service,
                    tree -> tree.withObject("/metadata/annotations").put(IngressClasses.AUTH_NAMESPACES, allowed));
            cluster.settle();
            int code = code("http://a/", "Cookie", "200");
            assertThat(IngressProblems.of(ingress, "shop", cluster.objects)).hasSize(code == 200 ? 0 : 1);
            codes.add(code);
        }
        assertThat(codes).containsExactly(200, 403, 200, 403);
        assertThat(asked).hasSize(2);
    }

    @Test
    void theClassesOwnAuthUrlNeedsNoConsentAndOpensNothingElse() {
        cluster.service("sso/login", login);
        cluster.ingressClass("troupe", IngressClasses.NGINX + "auth-url=http://login.sso.svc/");
        cluster.serve("shop/a", "a / web");
        cluster.serve("shop/b", "b / web", "auth-url=http://login.sso.svc/admin");
        assertThat(List.of(code("http://a/", "Cookie", "200"), code("http://b/", "Cookie", "200")))
                .containsExactly(200, 403);
        assertThat(asked).hasSize(1);
    }

    @Test
    void aHostOfTheClusterIsAskedThroughItsOwnRules() {
        cluster.service("shop/login", login);
        cluster.serve("shop/login", "a /oauth2 login");
        cluster.serve(
                "shop/a", "a / web", "auth-url=https://$host/oauth2/auth", "auth-signin=https://$host/oauth2/start");
        assertThat(code("http://a/", "Cookie", "202")).isEqualTo(200);
        assertThat(cluster.get("https://a/x?y=1&z").outcome())
                .isEqualTo("302 https://a/oauth2/start?rd=https://a%2Fx%3Fy%3D1%26z");

        cluster.serve("shop/sso", "sso.home.example / login");
        cluster.serve("shop/b", "b / web", "auth-url=https://sso.home.example/");
        cluster.serve("shop/c", "c / web", "auth-url=https://unknown.home.example/");
        cluster.serve("shop/loop", "loop / web", "auth-url=http://$host/");
        assertThat(Stream.of("b", "c", "loop").map(host -> code("http://" + host + "/", "Cookie", "200")))
                .containsExactly(200, 500, 500);
    }

    @Test
    void anErrorOfTheProxyIsNoConsentOfTheService() {
        cluster.serve("shop/login", "a /oauth2 absent");
        cluster.serve("shop/a", "a / web", "auth-url=http://$host/oauth2/auth");
        assertThat(code("http://a/", "Content-Type", "application/grpc")).isEqualTo(500);

        cluster.serve("shop/open", "open / web");
        cluster.serve("shop/every", " / web", "auth-url=http://$host/auth");
        assertThat(code("http://open/", "Host", "open..")).isEqualTo(500);
    }

    @Test
    void aClassesGuardHoldsUnlessTheIngressHasItsOwn() {
        cluster.ingressClass("troupe", "allowlist-source-range=127.0.0.0/8");
        cluster.serve("shop/a", "a / web", "whitelist-source-range=127.0.0.2");
        assertThat(code("http://a/")).isEqualTo(403);
        cluster.ingressClass("troupe", "auth-url=http://login.example:" + login);
        cluster.objects.put(IngressCluster.ingress("shop/a", "a / web", "auth-url="));
        Awaitility.await().atMost(IngressCluster.TIMEOUT).until(() -> code("http://a/") == 401);
    }

    @Test
    void aGuardCoversWhatItWouldInIngressNginx() {
        cluster.serve("shop/a", "a /(.*) web", "use-regex=true");
        cluster.serve("shop/b", "a /admin web", "denylist-source-range=0.0.0.0/0");
        cluster.serve("shop/c", "b /admin web ImplementationSpecific");
        cluster.serve("shop/d", "b /admin/ web ImplementationSpecific", "denylist-source-range=0.0.0.0/0");
        assertThat(Stream.of("a/ADMIN", "a/x", "b/admin/x", "b/admin").map(url -> code("http://" + url)))
                .containsExactly(403, 200, 403, 200);
    }

    @Test
    void anIngressCannotTakeOverAnOutsideService() {
        cluster.serve("shop/a", "a / web", "auth-url=http://login.example:" + login);
        cluster.serve("shop/impostor", "login.example / web");
        assertThat(code("http://a/")).isEqualTo(401);
    }

    @Test
    void aSnippetSetsHeadersForTheServiceAndTheSignInPageGetsTheServersName() {
        cluster.serve(
                "shop/a",
                "a / web",
                "auth-url=http://login.example:" + login,
                "auth-signin=https://in/?rd=%2F$server_name$escaped_request_uri",
                "auth-snippet=proxy_set_header X-Site $http_host;",
                "configuration-snippet=more_clear_input_headers X-Role;");
        assertThat(cluster.get("http://a/x", "X_Site", "b", "X-Role", "root", "X_Original_URL", "/")
                        .outcome())
                .isEqualTo("302 https://in/?rd=%2Fa%2Fx");
        assertThat(Stream.of("x-site", "x_site", "x-role", "x_original_url").map(asked.getFirst()::get))
                .containsExactly("a", null, null, null);
        assertThat(cluster.get("http://a/", "Cookie", "200").seen("x-site")).isEmpty();
    }

    @Test
    void aSnippetSetsHeadersOfRequestsAndResponses() {
        cluster.secret("shop/users", "auth", "ann:{PLAIN}open");
        cluster.serve("shop/a", "a / web", "auth-type=basic", "auth-secret=users", """
                configuration-snippet=# deny all;
                proxy_set_header Authorization "Bearer ${ingress_name}:$service_port $server_protocol";
                proxy_set_header X-Real-IP "";
                proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection "upgrade";
                more_set_headers "Policy: a 'self'; b" 'Seen-Uri: \\'none\\'';
                add_header Cache-Control public;
                add_header Seen-Pod hidden always;
                proxy_hide_header Seen-Pod;""");
        List<String> names =
                List.of("policy", "seen-uri", "seen-pod", "cache-control", "seen-authorization", "seen-x-real-ip");
        assertThat(names.stream().map(cluster.get("http://a/", as("ann:open"))::header))
                .containsExactly("a 'self'; b", "'none'", "hidden", "public", "Bearer a:80 HTTP/1.1", "");
        assertThat(names.stream().map(cluster.get("http://a/")::header))
                .containsExactly("a 'self'; b", "'none'", "hidden", "", "", "");
    }

    @Test
    void otherSpellingsOfTheProxysHeadersAreDroppedAndThoseOfApplicationsPass() {
        cluster.serve("shop/a", "a / web", "proxy-body-size=1m");
        assertThat(Stream.of(
                                "X_Real_IP",
                                "x-forwarded_for",
                                "X.Forwarded.Host",
                                "X_Forwarded_User",
                                "X_Scheme",
                                "Content_Length",
                                "api_key")
                        .filter(name -> cluster.get("http://a/", name, "chosen")
                                .seen(name)
                                .equals("chosen")))
                .containsExactly("api_key");
    }
}
