package dev.troupe.routes.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.network.IngressClasses;
import dev.troupe.routes.Access;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class IngressAnnotationsTest {
    /** Annotations are written {@code key=value&key=value}, and {@code ~} is the prefix of ingress-nginx. */
    private static JsonNode annotated(String text) {
        ObjectNode ingress = Json.object();
        ingress.putObject("spec").putObject("defaultBackend");
        ObjectNode annotations =
                ingress.putObject("metadata").put("namespace", "shop").putObject("annotations");
        for (String pair : text.replace("~", "nginx.ingress.kubernetes.io/").split("&", -1)) {
            annotations.put(pair.split("=", 2)[0], pair.split("=", 2)[1]);
        }
        return ingress;
    }

    private static IngressAnnotations of(String text) {
        return IngressAnnotations.of(annotated(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "~auth-type=basic",
                "~auth-type=digest",
                "~auth-url=https://$http_x_login/",
                "~auth-url=https://login.example/$ssl_client_cert",
                "~auth-url=https://login.example&~auth-snippet=proxy_set_header A b; return 200;",
                "~auth-url=https://$host/&~auth-snippet=proxy_set_header Host other;",
                "~auth-url=https://login.example&~auth-snippet=proxy_hide_header X-User;",
                "~server-snippet=more_clear_input_headers X-User;",
                "~configuration-snippet=add_header A b#; deny all;",
                "~configuration-snippet=add_header A b; # c\ndeny all;",
                "~configuration-snippet=add_header A b\ndeny all;",
                "~configuration-snippet=add_header A 'b\\\\'; deny all; #';",
                "~configuration-snippet=add_header A b; internal",
                "~configuration-snippet=if ($args) { add_header A b; }",
                "~configuration-snippet=add_header A 'b\\r\\nC: d';",
                "~configuration-snippet=more_set_headers -s 404 'A: b';",
                "~configuration-snippet=more_clear_input_headers X-*;",
                "~configuration-snippet=proxy_set_header Content-Length 0;",
                "~configuration-snippet=proxy_set_header A $1;",
                "~configuration-snippet=proxy_set_header A $ssl_client_s_dn;",
                "~auth-url=https://login.example&~auth-proxy-set-headers=shop/headers",
                "~auth-url=https://login.example&~auth-response-headers=Content-Length",
                "~auth-url=https://login.example&~satisfy=some",
                "~rewrite-target=/a; return 200",
                "~auth-tls-secret=shop/ca",
                "~auth-secret=none",
                "~whitelist-source-range=10.0.0.0/0x",
                "~allowlist-source-range=,",
                "~denylist-source-range=office",
                "~configuration-snippet=deny all;",
                "~enable-modsecurity=true",
                "ingress.kubernetes.io/auth-type=digest",
                "nginx.org/basic-auth-secret=users",
                "nginx.org/location-snippets=deny all;",
                "nginx.com/jwt-key=keys",
                "appprotect.f5.com/app-protect-enable=True",
                "traefik.ingress.kubernetes.io/router.middlewares=a@file",
                "haproxy.org/allow-list=10.0.0.0/8",
                "haproxy.com/blacklist=10.0.0.1",
                "haproxy-ingress.github.io/oauth=oauth2_proxy",
                "haproxy.router.openshift.io/ip_whitelist=10.0.0.1",
                "konghq.com/plugins=key"
            })
    void guards(String annotation) {
        assertThat(of(annotation).guards()).hasSize(1);
        assertThat(of(annotation).ignored()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "~auth-url= ",
                "~auth-url=https://$server_name/&~auth-snippet=proxy_set_header A b;",
                "~server-snippet=add_header A b;",
                "~auth-url=https://login.example",
                "~allowlist-source-range=::/0&~denylist-source-range=0.0.0.0/0",
                "~auth-type=basic&~auth-secret=users&~auth-realm=Shop",
                "~proxy-body-size=4G&~proxy-read-timeout=60s&~proxy-buffer-size=128k",
                "~whitelist-source-range=::/0, 0.0.0.0/0",
                "~enable-global-auth=false",
                "~enable-modsecurity=False&~enable-owasp-core-rules=true",
                "~auth-tls-secret=shop/ca&~auth-tls-verify-client=off",
                "alb.ingress.kubernetes.io/auth-type=none",
                "example.com/auth-type=basic",
                "cert-manager.io/issuer=ca",
                "kubernetes.io/ingress.class=troupe"
            })
    void leavesNothingUnobeyed(String annotations) {
        assertThat(of(annotations).guards()).isEmpty();
        assertThat(of(annotations).ignored()).isEmpty();
    }

    @Test
    void onlyAServiceOfAnotherNamespaceMustConsent() {
        assertThat(of("~auth-url=http://login.sso.svc").nginx().authConsent())
                .contains(new Access.Consent("sso/login", "shop"));
        assertThat(of("~auth-url=http://login.shop.svc").nginx().authConsent()).isEmpty();
    }

    @Test
    void othersAreOnlyIgnored() {
        IngressAnnotations others =
                of("~custom-http-errors=404&~auth-realm=Shop&~proxy-body-size=lots&~ssl-redirect=true");
        assertThat(others.guards()).isEmpty();
        assertThat(others.ignored())
                .hasSize(3)
                .last()
                .isEqualTo(IngressClasses.NGINX + "proxy-body-size (it is not a size such as 8m)");
        assertThat(others.obeyed()).containsExactly(IngressClasses.NGINX + "ssl-redirect");
    }

    @Test
    void anIngressInheritsAuthenticationAsAWholeOrNotAtAll() {
        JsonNode its = annotated(
                "~auth-url=https://all.example&~auth-signin=https://all.example/in&~auth-secret=users&~hsts=true");
        Function<String, List<String>> inherited = own ->
                ObjectMetaView.of(IngressClasses.withDefaults(annotated(own), its)).annotations().entrySet().stream()
                        .map(each -> each.getKey().substring(IngressClasses.NGINX.length()) + '=' + each.getValue())
                        .sorted()
                        .toList();
        assertThat(inherited.apply("~hsts=false"))
                .containsExactly("auth-signin=https://all.example/in", "auth-url=https://all.example", "hsts=false");
        assertThat(inherited.apply("~auth-url=http://own")).containsExactly("auth-url=http://own", "hsts=true");
        assertThat(inherited.apply("~enable-global-auth=false"))
                .containsExactly("enable-global-auth=false", "hsts=true");
    }

    @Test
    void nodesGetTheSecretOfPasswordsFromItsOwnNamespaceOnly() {
        assertThat(IngressClasses.secrets(annotated("~auth-secret=shop/users")))
                .containsExactly(new ResourceKey("secrets", "shop", "users"));
        assertThat(IngressClasses.secrets(annotated("~auth-secret=bank/users"))).isEmpty();
    }

    @Test
    void anEmptySnippetChangesNothingAndALongOneIsRead() {
        assertThat(of("~configuration-snippet=").nginx().applies()).isFalse();
        assertThat(of("~configuration-snippet=add_header A '" + "b".repeat(16_000) + "';")
                        .guards())
                .isEmpty();
    }
}
