package dev.troupe.apiserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.api.Kinds;
import dev.troupe.testkit.Builders;
import java.io.InputStream;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What {@code /metrics} says about the requests to the API. Each test uses resources of its own. */
@Isolated("it counts all requests of the JVM")
final class RequestMetricsTest {
    private ServerFixture server;

    @BeforeEach
    void start() throws Exception {
        server = new ServerFixture();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** The value of a series with its labels as written; 0 if it does not exist. */
    private double value(String series) throws Exception {
        return server.get("/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith(series + ' '))
                .map(line -> Double.parseDouble(line.substring(series.length() + 1)))
                .findFirst()
                .orElse(0.0);
    }

    private void awaitValue(String series, double expected) {
        await().untilAsserted(() -> assertThat(value(series)).as(series).isEqualTo(expected));
    }

    private static String requests(String verb, String dryRun, String resource, String scope, int code) {
        return "apiserver_request_total{code=\"" + code + "\",component=\"apiserver\",dry_run=\"" + dryRun
                + "\",group=\"\",resource=\"" + resource + "\",scope=\"" + scope
                + "\",subresource=\"\",system_client=\"\",verb=\"" + verb + "\",version=\"v1\"}";
    }

    private static String labels(String resource, String scope, String verb) {
        return "{component=\"apiserver\",group=\"\",resource=\"" + resource + "\",scope=\"" + scope
                + "\",subresource=\"\",verb=\"" + verb + "\",version=\"v1\"}";
    }

    @Test
    void theSeriesOfACustomKindEndWithIt() throws Exception {
        Kinds kinds = Kinds.ofCluster();
        var stays = WritesTest.definition("Note", "{}");
        kinds.setCustom(List.of(WritesTest.definition("Thing", "{}"), stays));
        server.close();
        server = new ServerFixture(InstantSource.system(), settings -> settings, kinds);
        server.get("/apis/example.com/v1/things");
        server.get("/apis/example.com/v1/notes");
        await().untilAsserted(() -> assertThat(server.get("/metrics").body()).contains("\"things\"", "\"notes\""));
        kinds.setCustom(List.of(stays));
        assertThat(server.get("/metrics").body()).contains("\"notes\"").doesNotContain("\"things\"");
    }

    @Test
    void countsRequestsWithKubernetesLabels() throws Exception {
        String path = "/api/v1/namespaces/default/endpoints";
        String sizeSum = "apiserver_response_sizes_sum" + labels("endpoints", "namespace", "LIST");
        double sizesBefore = value(sizeSum);
        // Tests that go through all kinds may have run before.
        Map<String, Double> before = new HashMap<>();
        for (String series : List.of(
                requests("LIST", "", "endpoints", "namespace", 200),
                requests("GET", "", "endpoints", "resource", 404),
                requests("POST", "All", "endpoints", "resource", 201),
                "apiserver_response_sizes_count" + labels("endpoints", "namespace", "LIST"))) {
            before.put(series, value(series));
        }
        server.get(path);
        server.get(path + "/absent");
        server.send(server.request(path + "?dryRun=All")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(
                        "{\"apiVersion\":\"v1\",\"kind\":\"Endpoints\",\"metadata\":{\"name\":\"a\"}}")));
        before.forEach((series, count) -> awaitValue(series, count + 1));
        assertThat(value(sizeSum) - sizesBefore)
                .isEqualTo(server.get(path).body().length());
        assertThat(server.get("/metrics").body())
                .contains("# TYPE apiserver_request_duration_seconds histogram")
                .contains("le=\"0.025\"")
                .contains("apiserver_current_inflight_requests{request_kind=\"readOnly\"} 1.0\n")
                .contains("process_cpu_seconds_total")
                .contains("jvm_memory_used_bytes")
                .contains("apiserver_flowcontrol_nominal_limit_seats")
                .doesNotContain("kubelet_");
    }

    /** The second request arrives before the response to the first. */
    @Test
    void pipelinedRequestsAreCountedWithTheirOwnResponses() throws Exception {
        String both = "";
        for (String path : List.of("/api/v1/namespaces/default/limitranges/absent", "/api/v1/limitranges")) {
            both += "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer "
                    + ServerFixture.MASTER_TOKEN + "\r\n\r\n";
        }
        try (Socket socket = server.tls().getSocketFactory().createSocket("127.0.0.1", server.server.port())) {
            socket.getOutputStream().write(both.getBytes(StandardCharsets.US_ASCII));
            awaitValue(requests("GET", "", "limitranges", "resource", 404), 1);
            awaitValue(requests("LIST", "", "limitranges", "cluster", 200), 1);
        }
        assertThat(value("apiserver_current_inflight_requests{request_kind=\"readOnly\"}"))
                .isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource(HttpClient.Version.class)
    void watchesAreCountedWhileTheyAreOpen(HttpClient.Version version) throws Exception {
        String resource = version == HttpClient.Version.HTTP_2 ? "podtemplates" : "replicationcontrollers";
        String open = "apiserver_longrunning_requests" + labels(resource, "cluster", "WATCH");
        HttpResponse<InputStream> watch = server.http.send(
                server.request("/api/v1/" + resource + "?watch=true")
                        .version(version)
                        .build(),
                BodyHandlers.ofInputStream());
        assertThat(watch.version()).isEqualTo(version);
        awaitValue(open, 1);
        watch.body().close();
        awaitValue(open, 0);
        awaitValue(requests("WATCH", "", resource, "cluster", 200), 1);
    }

    /** Otherwise a client could fill the memory with series. */
    @Test
    void namesThatAreNotServedAreNoLabels() throws Exception {
        server.cluster.create(Builders.pod("default", "a"));
        server.get("/api/v1/inventions");
        server.get("/api/v1/namespaces/default/pods/a/inventions");
        server.get("/inventions");
        String series = "apiserver_request_total{code=\"405\",component=\"apiserver\",dry_run=\"\",group=\"\","
                + "resource=\"\",scope=\"\",subresource=\"\",system_client=\"\",verb=\"other\",version=\"\"}";
        // Other tests in this JVM count too.
        double before = value(series);
        server.send(server.request("/version").method("INVENTIONS", BodyPublishers.noBody()));
        await().untilAsserted(() -> assertThat(value(series)).isGreaterThan(before));
        assertThat(server.get("/metrics").body()).doesNotContainIgnoringCase("inventions");
    }

    @Test
    void speaksOpenMetricsOnRequest() throws Exception {
        HttpResponse<String> plain = server.get("/metrics");
        assertThat(plain.headers().firstValue("Content-Type")).hasValue("text/plain; version=0.0.4; charset=utf-8");
        HttpResponse<String> open = server.send(
                server.request("/metrics").header("Accept", "application/openmetrics-text;version=1.0.0,text/plain"));
        assertThat(open.headers().firstValue("Content-Type").orElseThrow())
                .startsWith("application/openmetrics-text; version=1.0.0");
        assertThat(open.body()).endsWith("# EOF\n");
    }

    @Test
    void reportsHealthChecks() throws Exception {
        server.health.put("scheduler", Optional.of("it sleeps"));
        assertThat(server.get("/metrics/slis").body().lines())
                .containsAll(List.of(
                        "kubernetes_healthcheck{name=\"ping\",type=\"readyz\"} 1.0",
                        "kubernetes_healthcheck{name=\"scheduler\",type=\"readyz\"} 0.0",
                        "kubernetes_healthchecks_total{name=\"scheduler\",status=\"error\",type=\"readyz\"} 1.0"))
                .noneMatch(line -> line.contains("it sleeps"));
    }
}
