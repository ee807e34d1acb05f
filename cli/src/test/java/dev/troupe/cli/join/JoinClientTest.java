package dev.troupe.cli.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.apicommands.access.ServerAddress;
import dev.troupe.pki.BootstrapToken;
import dev.troupe.pki.Pki;
import dev.troupe.pki.PublicKeyHash;
import dev.troupe.protocol.join.JoinRequest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JoinClientTest {
    private final Queue<ApiException> answers = new ConcurrentLinkedQueue<>();

    @TempDir
    Path directory;

    @Test
    void asksAgainWhileTheClusterIsBusy() {
        answers.addAll(List.of(
                ApiException.timeout("too slow", 1),
                ApiException.tooManyRequests("too many", 1),
                ApiException.badRequest("the final answer")));

        assertThatThrownBy(() -> join(37)).hasMessageContaining("the final answer");
    }

    @Test
    void aRetiredClusterIsNotAsked() {
        answers.add(ApiException.badRequest("the request has arrived"));

        assertThatThrownBy(() -> join(36))
                .hasMessageContainingAll(
                        "runs a Troupe older than 0.5.0", "Stop all nodes", "or upgrade node by node to 0.5.0 first");
        assertThat(answers).hasSize(1);
    }

    @Test
    void aRetiredClusterWithTheSameKubernetesIsKnownByItsRefusal() {
        answers.add(ApiException.badRequest("this machine has Troupe 0.1.0; install the cluster's version on it."));

        assertThatThrownBy(() -> join(37)).hasMessageContaining("runs a Troupe older than 0.5.0");
    }

    /** Asks a server that reports this minor version of Kubernetes, and which refuses with the next of {@link #answers}. */
    private void join(int minor) throws Exception {
        String version = "{\"major\": \"1\", \"minor\": \"" + minor + "\"}";
        Pki pki = Pki.open(directory, List.of("127.0.0.1"), List.of(), Instant.now());
        X509Certificate authority = pki.authority().self().certificate();
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(pki.server().keyManagers(authority), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/version", exchange -> {
            try (exchange) {
                boolean hasToken = exchange.getRequestHeaders().containsKey("Authorization");
                exchange.sendResponseHeaders(hasToken ? 403 : 200, 0);
                exchange.getResponseBody().write((hasToken ? "" : version).getBytes(StandardCharsets.UTF_8));
            }
        });
        server.createContext(JoinRequest.PATH, exchange -> {
            try (exchange) {
                ApiException answer = answers.remove();
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(answer.code(), 0);
                exchange.getResponseBody().write(Json.write(answer.toStatus()));
            }
        });
        server.start();
        try {
            JoinClient client = new JoinClient(
                    new ServerAddress("127.0.0.1", server.getAddress().getPort()),
                    BootstrapToken.random(),
                    Set.of(PublicKeyHash.of(authority)),
                    Duration.ofMinutes(2));
            JoinRequest request = new JoinRequest("k02", List.of(JoinRequest.WORKER), List.of(), "");
            client.ask(request);
        } finally {
            server.stop(0);
        }
    }
}
