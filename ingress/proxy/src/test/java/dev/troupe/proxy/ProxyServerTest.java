package dev.troupe.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Resources;
import dev.troupe.proxy.ingress.adapter.ExternalNames;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a client sees while the routes change, or while others crowd the proxy. */
final class ProxyServerTest {
    private static final ExternalNames NO_NAMES =
            new ExternalNames(_ -> List.of(), () -> _ -> Optional.empty(), Runnable::run);
    private static final int HOSTS = 50;
    private static final String INGRESS = """
            {"metadata": {"annotations": {%s}}, "spec": {"rules": [{"host": "h%d.example", "http": {"paths": [
              {"path": "%s", "pathType": "Prefix", "backend": {"service": {"name": "none", "port": {"number": 80}}}}]}}]}}""";
    private static final String GUARD = "\"nginx.ingress.kubernetes.io/whitelist-source-range\": \"192.0.2.0/24\"";

    /** A request that passes its guard would get 503, because the Service is missing. */
    @Test
    void noRequestPassesWhileGuardsAreReplaced(@TempDir Path directory) throws Exception {
        try (RunningProxy proxy = new RunningProxy(directory, true, NO_NAMES)) {
            for (int host = 0; host < HOSTS; host++) {
                proxy.put(Resources.INGRESSES, "shop/open-" + host, INGRESS.formatted("", host, "/"));
            }
            replaceGuards(proxy, 0);
            assertThat(status(proxy, 0, "/")).isEqualTo("503");

            FutureTask<Void> changes = new FutureTask<>(() -> {
                for (int round = 1; round <= 40; round++) {
                    replaceGuards(proxy, round);
                }
                return null;
            });
            Thread.ofPlatform().start(changes);
            Set<String> seen = new HashSet<>();
            for (int i = 0; i == 0 || !changes.isDone(); i++) {
                seen.add(status(proxy, i % HOSTS, "/admin"));
            }
            changes.get();
            assertThat(seen).containsExactly("403");
        }
    }

    @Test
    void silentClientsKeepNobodyOut(@TempDir Path directory) throws IOException {
        List<Socket> silent = new ArrayList<>();
        try (RunningProxy proxy = new RunningProxy(directory, true, NO_NAMES)) {
            replaceGuards(proxy, 0);
            while (silent.size() < RunningProxy.MAX_CONNECTIONS) {
                silent.add(new Socket("127.0.0.1", proxy.https));
            }
            assertThat(status(proxy, 0, "/admin")).isEqualTo("403");
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    /** The proxy often reads the request and the end of the input together. */
    @Test
    void answersAClientThatHasEndedItsOutput(@TempDir Path directory) throws IOException {
        try (RunningProxy proxy = new RunningProxy(directory, true, NO_NAMES)) {
            replaceGuards(proxy, 0);
            for (int i = 0; i < 50; i++) {
                try (Socket socket = new Socket("127.0.0.1", proxy.http)) {
                    socket.getOutputStream()
                            .write("GET /admin HTTP/1.1\r\nHost: h0.example\r\n\r\n"
                                    .getBytes(StandardCharsets.US_ASCII));
                    socket.shutdownOutput();
                    assertThat(socket.getInputStream().readAllBytes())
                            .asString(StandardCharsets.US_ASCII)
                            .startsWith("HTTP/1.1 403");
                }
            }
        }
    }

    private static void replaceGuards(RunningProxy proxy, int round) throws IOException {
        for (int host = 0; host < HOSTS; host++) {
            proxy.remove(Resources.INGRESSES, "shop/guard-" + host + "-" + (round - 1));
            proxy.put(
                    Resources.INGRESSES, "shop/guard-" + host + "-" + round, INGRESS.formatted(GUARD, host, "/admin"));
        }
        proxy.commit();
    }

    private static String status(RunningProxy proxy, int host, String path) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", proxy.http)) {
            socket.getOutputStream()
                    .write("GET %s HTTP/1.0\r\nHost: h%d.example\r\n\r\n"
                            .formatted(path, host)
                            .getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII).substring(9);
        }
    }
}
