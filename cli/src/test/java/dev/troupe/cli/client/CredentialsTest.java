package dev.troupe.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import dev.troupe.pki.Kubeconfig;
import dev.troupe.pki.Pki;
import dev.troupe.pki.client.RestClient;
import dev.troupe.pki.client.RestResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CredentialsTest {
    @TempDir
    Path folder;

    /** A server of the cluster that answers with the name in the client's certificate. */
    private static HttpsServer serve(Pki pki) throws IOException {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        SSLContext tls = pki.server().tls(pki.authority().self().certificate(), InstantSource.system());
        server.setHttpsConfigurator(new HttpsConfigurator(tls) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters own = tls.getDefaultSSLParameters();
                own.setNeedClientAuth(true);
                parameters.setSSLParameters(own);
            }
        });
        server.createContext("/", exchange -> {
            String caller = ((HttpsExchange) exchange)
                    .getSSLSession()
                    .getPeerPrincipal()
                    .getName();
            byte[] answer = ("{\"message\":\"" + caller + "\"}").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(
                    exchange.getRequestURI().getPath().equals("/closed") ? 403 : 200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.start();
        return server;
    }

    @Test
    void aClientIsTheAdministratorOfTheKubeconfig() throws Exception {
        Pki pki = Pki.open(folder, List.of("127.0.0.1"), List.of(), Instant.now());
        HttpsServer server = serve(pki);
        Path kubeconfig = folder.resolve("admin.conf");
        Kubeconfig.write(
                kubeconfig, "test", "https://127.0.0.1:" + server.getAddress().getPort(), pki);
        Credentials credentials = Credentials.read(kubeconfig);
        assertThat(credentials.authority()).isEqualTo(pki.authority().self().certificate());
        try (RestClient client =
                credentials.client().timeout(Duration.ofMinutes(1)).build()) {
            RestResponse open = client.get("/open").send();
            assertThat(open.ok()).isTrue();
            assertThat(open.message()).contains("kubernetes-admin");
            RestResponse closed = client.get("/closed").send();
            assertThat(closed.denied()).isTrue();
        } finally {
            server.stop(0);
        }
    }

    @Test
    void saysWhatIsWrongWithTheFile() throws Exception {
        assertThatThrownBy(() -> Credentials.read(folder.resolve("none"), "use --kubeconfig"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("none does not exist; use --kubeconfig");
        Path other = Files.writeString(folder.resolve("other"), "clusters: []\n");
        assertThatThrownBy(() -> Credentials.read(other))
                .hasMessageContaining("there is no certificate-authority-data");
    }
}
