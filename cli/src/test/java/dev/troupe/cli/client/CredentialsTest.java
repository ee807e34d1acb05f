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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    private Credentials ofUser(String user) throws IOException {
        Pki.open(folder, List.of("127.0.0.1"), List.of(), Instant.now());
        return Credentials.read(Files.writeString(folder.resolve("config"), """
                clusters: [{name: c, cluster: {server: "https://127.0.0.1:1", certificate-authority: ca.crt}}]
                users: [{name: u, user: %s}]
                """.formatted(user)));
    }

    private Credentials ofPlugin(String script) throws IOException {
        Files.writeString(folder.resolve("login.sh"), script);
        return ofUser(
                "{exec: {apiVersion: client.authentication.k8s.io/v1, command: sh, args: ['%s'], env: [{name: WHO, value: ann}]}}"
                        .formatted(folder.resolve("login.sh")));
    }

    @Test
    void aUserMayHaveAToken() throws IOException {
        Credentials credentials = ofUser("{token: hidden}");
        assertThat(credentials.token()).isEqualTo("hidden");
        assertThat(credentials.toString()).doesNotContain("hidden");
    }

    @Test
    void aPluginGetsItsVariablesAndGivesTheToken() throws IOException {
        assertThat(ofPlugin("""
                case $KUBERNETES_EXEC_INFO in *'"kind":"ExecCredential"'*) printf '{"status":{"token":"%s"}}' "$WHO";; esac
                """).token()).isEqualTo("ann");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            exit 3      | has ended with exit code 3
            echo hidden | has printed no JSON
            echo {}     | has printed neither status.token nor status.clientCertificateData
            yes         | has printed more than 1 MiB
            """)
    void aPluginThatFailsIsNamed(String script, String cause) {
        assertThatThrownBy(() -> ofPlugin(script)).hasMessage("the credential plugin sh " + cause);
    }

    @Test
    void aUserWhoIsToBeImpersonatedIsNotIgnored() {
        assertThatThrownBy(() -> ofUser("{token: t, as: bob}")).hasMessageEndingWith("troupe does not support as");
    }

    @Test
    void saysWhatIsWrongWithTheFile() throws Exception {
        assertThatThrownBy(() -> Credentials.read(folder.resolve("none")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("none does not exist; start the cluster");
        Path other = Files.writeString(folder.resolve("other"), "clusters: []\n");
        assertThatThrownBy(() -> Credentials.read(other))
                .hasMessageContaining("there is no certificate-authority-data");
    }
}
