package dev.troupe.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.httpproxy.Backend;
import dev.troupe.proxy.control.RouteReader;
import dev.troupe.proxy.engine.RouteMetrics;
import dev.troupe.routes.RegexBudget;
import dev.troupe.routes.RouteName;
import dev.troupe.routes.RouteRequest;
import dev.troupe.routes.ServiceBackendRef;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The file of routes that a node of a release has written leads to the pods of its last commit. */
class ITRoutesOfFormats {
    private static final String HOST = "shop.example.com";

    private final RouteTables tables = new RouteTables();

    @ParameterizedTest
    @CsvSource({
        "5,10.213.24.11,10.17.2.5,10.17.3.4",
        "6,10.213.151.11,10.17.1.7,10.17.2.4",
        "7,10.213.159.11,10.17.2.5,10.17.3.5"
    })
    void requestsFindTheirIngressAndItsPods(int format, String node, String firstPod, String secondPod)
            throws IOException {
        Path file = Path.of("../../cli/src/test/resources/format-" + format + "/routes.jsonl");
        try (RouteReader reader = new RouteReader(file)) {
            RouteReader.Update update = reader.read().orElseThrow();
            assertThat(update.facts().ingressAddresses()).containsExactly(node);
            tables.prepare(update, new RouteMetrics()).forEach(Runnable::run);
        }
        assertThat(route("/")).isEqualTo(new RouteName("Ingress", "shop", "web"));
        assertThat(route("/admin")).isEqualTo(new RouteName("Ingress", "shop", "admin"));
        assertThat(tables.ingresses.secret(HOST, _ -> true)).isEqualTo("shop/web-tls");
        assertThat(tables.backends.find(new ServiceBackendRef("shop/web", "http", 0)))
                .extracting(Backend::host)
                .containsExactlyInAnyOrder(firstPod, secondPod);
    }

    private RouteName route(String path) {
        RouteRequest request = new RouteRequest("GET", path, "", _ -> List.of(), new RegexBudget());
        return Objects.requireNonNull(tables.ingresses.route(HOST, request)).route();
    }
}
