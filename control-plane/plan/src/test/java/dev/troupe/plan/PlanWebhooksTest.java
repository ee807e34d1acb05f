package dev.troupe.plan;

import static dev.troupe.plan.PlannedCluster.deployment;
import static dev.troupe.plan.PlannedCluster.findings;
import static dev.troupe.plan.PlannedCluster.message;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.troupe.api.Json;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.Identity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A plan asks the cluster's webhooks as a dry run, and no others. */
class PlanWebhooksTest {
    private final CertificateAuthority authority = CertificateAuthority.create("webhooks", Instant.now());
    private final List<JsonNode> requests = new CopyOnWriteArrayList<>();
    private final PlannedCluster cluster = new PlannedCluster();
    private HttpsServer server;

    @BeforeEach
    void start() throws Exception {
        Identity identity = authority.server("hook", List.of("127.0.0.1"), Instant.now());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(identity.keyManagers(), null, null);
        server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/", this::refuse);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
        cluster.close();
    }

    private void refuse(HttpExchange exchange) throws IOException {
        try (exchange) {
            JsonNode request =
                    Json.read(exchange.getRequestBody().readAllBytes()).path("request");
            requests.add(request);
            byte[] answer = """
                    {"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview",\
                    "response":{"uid":%s,"allowed":false,"status":{"message":"not today"}}}""".formatted(request.path("uid")).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
        }
    }

    private String webhook() {
        byte[] pem = authority.self().certificatePem().getBytes(StandardCharsets.UTF_8);
        return """
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingWebhookConfiguration
                metadata: {name: guard}
                webhooks:
                - name: guard.example.com
                  admissionReviewVersions: [v1]
                  sideEffects: NoneOnDryRun
                  timeoutSeconds: 30
                  clientConfig: {url: "https://127.0.0.1:%d/", caBundle: %s}
                  rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
                """.formatted(server.getAddress().getPort(), Base64.getEncoder().encodeToString(pem));
    }

    @Test
    void onlyWebhooksOfTheClusterAreAskedAndOnlyAsADryRun() {
        String web = deployment("web", 2, "1", "", "");
        assertThat(findings(cluster.plan(webhook() + web))).containsExactly("not-simulated guard");
        assertThat(requests).isEmpty();

        cluster.create(webhook());
        assertThat(message(cluster.plan(web), "pods-refused web")).contains("denied the request: not today");
        assertThat(requests)
                .isNotEmpty()
                .allMatch(request -> request.path("dryRun").asBoolean());
    }
}
