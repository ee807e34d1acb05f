package dev.troupe.ingresscontrollers.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What clients see of Ingresses beyond the budget of 32 MiB. */
class ProxyBudgetTest {
    private static final String LARGE = "x".repeat(700_000);

    private final IngressCluster cluster = new IngressCluster("");
    private int age;

    @AfterEach
    void end() {
        cluster.close();
    }

    /** Each is younger than the one before. */
    private void serve(ObjectNode ingress) {
        Json.child(ingress, "metadata").put("creationTimestamp", "2020-01-01T00:00:%02dZ".formatted(age++));
        cluster.serve(ingress);
    }

    private ObjectNode withLargeSecrets(ObjectNode ingress, String key) {
        for (int i = 0; i < 10; i++) {
            cluster.secret("shop/large-" + i, key, LARGE);
            ingress.withArray("/spec/tls").addObject().put("secretName", "large-" + i);
        }
        return ingress;
    }

    private int code(String url) {
        return cluster.get(url).code();
    }

    @Test
    void keysThatTheProxyDoesNotReadCostNothing() {
        serve(withLargeSecrets(IngressCluster.ingress("shop/site", "shop.example / web"), "dump"));
        assertThat(code("http://shop.example/")).isEqualTo(200);
        assertThat(cluster.proxy.fileBytes()).isLessThan(LARGE.length());
    }

    @Test
    void anIngressBeyondTheBudgetKeepsItsPathsClosedAndOthersAreServed() {
        cluster.service("other/web", cluster.pod("other", false));
        serve(IngressCluster.ingress("shop/site", "shop.example / web"));
        serve(withLargeSecrets(
                IngressCluster.ingress(
                        "shop/admin",
                        "shop.example /adm.n web ImplementationSpecific",
                        "use-regex=true",
                        "allowlist-source-range=192.0.2.0/24"),
                "tls.crt"));
        serve(IngressCluster.ingress("other/same", "shop.example /admin web"));
        serve(IngressCluster.ingress("other/own", "other.example / web"));

        assertThat(code("http://shop.example/")).isEqualTo(200);
        assertThat(code("http://shop.example/admin")).isEqualTo(503);
        assertThat(code("http://shop.example/ADMIN/users")).isEqualTo(503);
        assertThat(code("http://other.example/")).isEqualTo(200);
        assertThat(cluster.proxy.fileBytes()).isLessThan(LARGE.length());
        await().atMost(IngressCluster.TIMEOUT)
                .untilAsserted(() -> assertThat(cluster.events.messages("ProxyBudgetExceeded"))
                        .singleElement()
                        .asString()
                        .contains("the namespace shop has used up its budget", "32 MiB"));

        IntStream.range(0, 10).forEach(i -> cluster.secret("shop/large-" + i, "tls.crt", "small"));
        assertThat(code("http://shop.example/admin")).isEqualTo(403);
    }

    @Test
    void aWildcardOfAnotherNamespaceDoesNotGetTheHost() {
        cluster.service("other/web", cluster.pod("other", false));
        serve(IngressCluster.ingress("other/all", "*.shop.example / web"));
        serve(withLargeSecrets(IngressCluster.ingress("shop/site", "www.shop.example / web"), "tls.key"));
        assertThat(code("http://www.shop.example/")).isEqualTo(503);
        assertThat(code("http://blog.shop.example/")).isEqualTo(200);
    }

    @Test
    void aGuardedIngressWithTooManyPathsToNameClosesItsHost() {
        serve(IngressCluster.ingress("shop/site", "shop.example / web"));
        serve(IngressCluster.ingress("shop/blog", "blog.example / web"));
        ObjectNode guarded =
                IngressCluster.ingress("shop/admin", "shop.example /admin web", "allowlist-source-range=192.0.2.0/24");
        ObjectNode path = guarded.withObject("/spec/rules/0/http/paths/0");
        for (int i = 0; i < 8000; i++) {
            guarded.withArray("/spec/rules/0/http/paths").add(path.deepCopy().put("path", "/admin-" + i));
        }
        serve(withLargeSecrets(guarded, "tls.crt"));
        assertThat(code("http://shop.example/admin")).isEqualTo(503);
        assertThat(code("http://blog.example/")).isEqualTo(200);
    }
}
