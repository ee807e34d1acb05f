package dev.troupe.node.probe;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.troupe.api.Json;
import dev.troupe.node.adapter.simulated.SimulatedRuntime;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.Identity;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Probe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Redirects and TLS of probes. */
class HttpCheckTest {
    /** A response that ends so is followed by the end of the stream. */
    private static final String THEN_EOF = "\r\n\r\n\r\n";

    private static final String BODY = "<a href=\"http://192.0.2.1/\">Found</a>.";

    private final List<HttpServer> servers = new CopyOnWriteArrayList<>();
    private final List<String> seen = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    /** A server that redirects by this table, answers 500 at {@code /bad} and otherwise 200. */
    private int serve(HttpServer server, Map<String, String> redirects) {
        server.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            seen.add(path);
            String location = redirects.get(path);
            if (location != null) {
                exchange.getResponseHeaders().set("Location", location);
            }
            if (path.equals("/said")) {
                exchange.sendResponseHeaders(302, BODY.length());
                exchange.getResponseBody().write(BODY.getBytes(StandardCharsets.UTF_8));
            } else {
                exchange.sendResponseHeaders(location != null ? 302 : path.equals("/bad") ? 500 : 200, -1);
            }
            exchange.close();
        });
        server.start();
        servers.add(server);
        return server.getAddress().getPort();
    }

    private int serve(Map<String, String> redirects) throws IOException {
        return serve(HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0), redirects);
    }

    private static ProbeAnswer get(String url) {
        return new HttpCheck(HttpCheck.PROBE_AGENT, Duration.ofSeconds(20)).get(URI.create(url), Map.of());
    }

    @Test
    void followsARedirectOnTheSameHost() throws IOException {
        int port = serve(Map.of("/start", "/bad"));
        assertThat(get("http://127.0.0.1:" + port + "/start"))
                .isEqualTo(new ProbeAnswer.Failure("HTTP probe failed with statuscode: 500"));
        assertThat(seen).containsExactly("/start", "/bad");
    }

    @Test
    void followsARedirectToAnotherPortOfTheHost() throws IOException {
        int other = serve(Map.of());
        int port = serve(Map.of("/start", "http://127.0.0.1:" + other + "/bad"));
        assertThat(get("http://127.0.0.1:" + port + "/start"))
                .isEqualTo(new ProbeAnswer.Failure("HTTP probe failed with statuscode: 500"));
    }

    @Test
    void aRedirectToAnotherHostIsAnAnswerWithAWarning() throws IOException {
        int port = serve(Map.of("/start", "http://192.0.2.1/bad", "/said", "http://192.0.2.1/"));
        assertThat(get("http://127.0.0.1:" + port + "/start"))
                .isEqualTo(new ProbeAnswer.Warning("Probe terminated redirects, Response body: "));
        assertThat(get("http://127.0.0.1:" + port + "/said"))
                .isEqualTo(new ProbeAnswer.Warning("Probe terminated redirects, Response body: " + BODY));
        assertThat(seen).containsExactly("/start", "/said");
    }

    @Test
    void givesUpAfterTenRedirects() throws IOException {
        int port = serve(Map.of("/start", "/start"));
        String url = "http://127.0.0.1:" + port + "/start";
        assertThat(get(url)).isEqualTo(new ProbeAnswer.Failure("Get \"" + url + "\": stopped after 10 redirects"));
        assertThat(seen).as("as many requests as Go's client makes").hasSize(10);
    }

    @Test
    void httpsTakesAnyCertificate() throws Exception {
        HttpsServer server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(untrusted()));
        int port = serve(server, Map.of("/start", "/end"));
        assertThat(get("https://127.0.0.1:" + port + "/start")).isEqualTo(new ProbeAnswer.Success());
        assertThat(seen).containsExactly("/start", "/end");
        assertThat(get("https://127.0.0.1:" + port + "/bad"))
                .isEqualTo(new ProbeAnswer.Failure("HTTP probe failed with statuscode: 500"));

        Container container = Json.as(Json.read("{\"name\":\"c\"}"), Container.class);
        Probe probe = Json.as(
                Json.read("{\"timeoutSeconds\":60,\"httpGet\":{\"scheme\":\"HTTPS\",\"path\":\"/ok\",\"port\":" + port
                        + "}}"),
                Probe.class);
        assertThat(new Prober(new SimulatedRuntime(), Runnable::run)
                        .probe(probe, container, "id", "127.0.0.1")
                        .toCompletableFuture()
                        .join())
                .isEqualTo(new ProbeAnswer.Success());
    }

    /** A probe of a server that sends these bytes at once, as a shell script does, and then reads until the end. */
    private ProbeAnswer ask(String scheme, String response, Map<String, String> headers, int seconds) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            FutureTask<String> request = new FutureTask<>(() -> {
                try (Socket socket = server.accept()) {
                    socket.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
                    if (response.endsWith(THEN_EOF)) {
                        socket.shutdownOutput();
                    }
                    return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                } catch (SocketException reset) {
                    return "";
                }
            });
            Thread.startVirtualThread(request);
            URI url = URI.create(scheme + "://127.0.0.1:" + server.getLocalPort() + "/a%20b?c");
            ProbeAnswer answer = new HttpCheck(HttpCheck.PROBE_AGENT, Duration.ofSeconds(seconds)).get(url, headers);
            seen.add(request.get(20, TimeUnit.SECONDS)); // so the probe has closed its connection
            return answer;
        }
    }

    private ProbeAnswer ask(String response) throws Exception {
        return ask("http", response, Map.of(), 20);
    }

    @Test
    void sendsOneRequestWithTheGivenHeaders() throws Exception {
        Map<String, String> headers = new TreeMap<>(Map.of("host", "shop", "Accept", "", "X-Who", "Jürgen"));

        assertThat(ask("http", "HTTP/1.1 204 No Content\r\n\r\n", headers, 20)).isEqualTo(new ProbeAnswer.Success());
        assertThat(seen.getFirst().lines())
                .containsExactly(
                        "GET /a%20b?c HTTP/1.1",
                        "User-Agent: " + HttpCheck.PROBE_AGENT, "X-Who: Jürgen", "host: shop", "connection: close", "");
    }

    @Test
    void acceptsLinesWithoutCarriageReturnLargeHeadersAndABodyThatNeverEnds() throws Exception {
        for (String response : List.of(
                "HTTP/1.1 200 OK\n\nfine",
                "HTTP/1.0 200\nServer: nc\n\n",
                "HTTP/1.1 200 OK\r\n" + "Set-Cookie: a=0123456789\r\n".repeat(1000) + "\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: 2\r\nContent-Length: 2\r\n\r\nok",
                "HTTP/1.1 200 OK\r\nContent-Length: 2\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n",
                "HTTP/1.0 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\nshort",
                "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nlonger than it says\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n")) {
            assertThat(ask(response)).as(response).isEqualTo(new ProbeAnswer.Success());
        }
    }

    @Test
    void readsTenKibibytesOfABody() throws Exception {
        assertThat(ask("HTTP/1.1 302 Found\r\n\r\n" + "x".repeat(20_000)))
                .isEqualTo(new ProbeAnswer.Warning("Probe terminated redirects, Response body: " + "x".repeat(10_240)));
    }

    @Test
    void namesWhatIsWrongWithAResponse() throws Exception {
        assertThat(ask("SSH-2.0-OpenSSH\r\n").toString()).contains("HTTP/1.x transport connection broken");
        assertThat(ask(THEN_EOF).toString()).endsWith("\": EOF]");
        assertThat(ask("https", "HTTP/1.1 400 Bad Request\r\n\r\n", Map.of(), 20)
                        .toString())
                .contains("server gave HTTP response to HTTPS client");
        assertThat(ask("http", "", Map.of(), 2).toString()).contains("context deadline exceeded");
    }

    /** A certificate of an unknown authority for another name. */
    private static SSLContext untrusted() throws GeneralSecurityException {
        Instant now = Instant.now();
        Identity identity = CertificateAuthority.create("unknown", now).server("nobody", List.of("nobody"), now);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(identity.keyManagers(), null, null);
        return context;
    }
}
