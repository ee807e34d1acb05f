package dev.troupe.ingresscontrollers.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.ingresscontrollers.proxy.IngressCluster.Answer;
import dev.troupe.proxy.engine.AccessLog;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The client's address behind a load balancer, whose own address is 127.0.0.1. */
final class TrustedProxiesTest {
    private static final String LINE = "PROXY TCP4 203.0.113.9 192.0.2.1 5000 80\r\n";
    private final IngressCluster cluster = new IngressCluster(
            "trusted-proxies = [\"127.0.0.1/32\", \"10.0.0.0/8\"], proxy-protocol = true, access-log = true");

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void believesForwardedHeadersAsFarAsProxiesAreTrusted() {
        cluster.serve("shop/a", "a / web", "force-ssl-redirect=true", "denylist-source-range=198.51.100.0/24");
        Map.of(
                        "198.51.100.1, 203.0.113.9, 10.0.0.5", "203.0.113.9",
                        "203.0.113.9:5000", "203.0.113.9",
                        "[2001:db8:0::1]:5000", "2001:db8::1",
                        "203.0.113.9, unknown, 10.0.0.5", "10.0.0.5")
                .forEach((chain, client) -> {
                    Answer answer = cluster.get("http://a/", "X-Forwarded-For", chain, "X-Forwarded-Proto", "https");
                    assertThat(Stream.of("for", "proto", "port").map(name -> answer.seen("x-forwarded-" + name)))
                            .containsExactly(client, "https", "443");
                });
        assertThat(cluster.get("https://a/", "X-Forwarded-For", "198.51.100.1").code())
                .isEqualTo(403);
        assertThat(cluster.get("http://a/", "X-Forwarded-Proto", "http").code()).isEqualTo(308);
    }

    private String exchange(String from, byte[] header, boolean tls) throws Exception {
        try (Socket plain = new Socket(
                InetAddress.getLoopbackAddress(), tls ? cluster.https : cluster.http, InetAddress.getByName(from), 0)) {
            plain.setSoTimeout(Math.toIntExact(IngressCluster.TIMEOUT.toMillis()));
            byte[] request =
                    bytes("GET / HTTP/1.1\r\nHost: a\r\nX-Forwarded-For: 198.51.100.1\r\nConnection: close\r\n\r\n");
            Socket socket = plain;
            if (tls) {
                plain.getOutputStream().write(header);
                SSLContext context = SSLContext.getInstance("TLS");
                context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
                socket = context.getSocketFactory().createSocket(plain, "a", cluster.https, true);
            }
            // In one piece, so that the proxy has read all of it when it closes the connection.
            socket.getOutputStream()
                    .write(
                            tls
                                    ? request
                                    : ByteBuffer.allocate(header.length + request.length)
                                            .put(header)
                                            .put(request)
                                            .array());
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1)
                    .toLowerCase(Locale.ROOT);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    @Test
    void readsTheProxyProtocolOfTrustedPeersOnly() throws Exception {
        cluster.serve("shop/a", "a / web");
        byte[] binary = HexFormat.of().parseHex("0d0a0d0a000d0a515549540a2111000ccb007109c0000201138801bb");
        for (boolean tls : new boolean[] {false, true}) {
            assertThat(exchange("127.0.0.1", bytes(LINE), tls))
                    .contains("seen-x-forwarded-for: 203.0.113.9", "seen-x-forwarded-port: 80\r");
            assertThat(exchange("127.0.0.1", binary, tls))
                    .contains("seen-x-forwarded-for: 203.0.113.9", "seen-x-forwarded-proto: https");
        }
        assertThat(exchange("127.0.0.1", bytes("PROXY UNKNOWN\r\n"), false)).contains(" 200 ");
        assertThat(exchange("127.0.0.1", bytes("PROXY TCP4 nonsense\r\n"), false))
                .isEmpty();
        assertThat(exchange("127.0.0.2", bytes(LINE), false)).contains(" 400 ");
        assertThat(exchange("127.0.0.2", bytes(""), false)).contains("seen-x-forwarded-for: 127.0.0.2");
    }

    @Test
    void theAccessLogHasTheClientAndNoQuery() {
        List<JsonNode> lines = new CopyOnWriteArrayList<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                Stream.of(Json.read(event.getFormattedMessage()))
                        .filter(line -> line.path("host").asText().endsWith(".logged"))
                        .forEach(lines::add);
            }
        };
        appender.start();
        Logger access = (Logger) LoggerFactory.getLogger(AccessLog.LOGGER);
        access.setLevel(Level.INFO);
        access.addAppender(appender);
        cluster.serve("shop/quiet", "not.logged / web", "enable-access-log=false");
        cluster.serve("shop/a", "is.logged / web");
        cluster.get("http://not.logged/");
        cluster.get("http://is.logged/x?token=1", "X-Forwarded-For", "203.0.113.9");

        Awaitility.await().atMost(IngressCluster.TIMEOUT).until(() -> !lines.isEmpty());
        access.detachAppender(appender);
        assertThat(Stream.of("client", "path", "status", "bytes", "route", "service")
                        .map(name -> lines.getFirst().path(name).asText()))
                .containsExactly("203.0.113.9", "/x", "200", "7", "Ingress/shop/a", "shop/web");
    }
}
