package dev.troupe.apiserver.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.apiserver.FakeRuntime;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.protocol.node.NodeAccess;
import dev.troupe.testkit.Builders;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** exec, port-forward and logs for clients that use WebSocket, with a runtime that uses SPDY. */
final class WebSocketTest {
    private static final String POD = "/api/v1/namespaces/default/pods/web/";

    private ServerFixture server;
    private SpdyRuntime runtime;

    @BeforeEach
    void start() throws Exception {
        server = new ServerFixture();
        server.cluster.create(Builders.pod("default", "web").onNode(ServerFixture.NODE));
        runtime = new SpdyRuntime();
        server.nodes.stream = runtime.uri("/exec/token");
    }

    @AfterEach
    void stop() throws Exception {
        server.close();
        runtime.close();
    }

    /** Records the messages; {@code closed:CODE} is the last. */
    private static final class Messages implements WebSocket.Listener {
        private final BlockingQueue<byte[]> received = new LinkedBlockingQueue<>();
        private final ByteArrayOutputStream part = new ByteArrayOutputStream();

        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
            byte[] bytes = new byte[data.remaining()];
            data.get(bytes);
            return take(socket, bytes, last);
        }

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
            return take(socket, data.toString().getBytes(StandardCharsets.UTF_8), last);
        }

        private @Nullable CompletionStage<?> take(WebSocket socket, byte[] bytes, boolean last) {
            part.writeBytes(bytes);
            if (last) {
                received.add(part.toByteArray());
                part.reset();
            }
            socket.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            received.add(("closed:" + code).getBytes(StandardCharsets.UTF_8));
            return null;
        }

        byte[] bytes() throws InterruptedException {
            byte[] message = received.poll(1, TimeUnit.MINUTES);
            assertThat(message).as("a message").isNotNull();
            return message;
        }

        String text() throws InterruptedException {
            return new String(bytes(), StandardCharsets.ISO_8859_1);
        }
    }

    private WebSocket connect(String path, Messages messages, String... protocols) {
        WebSocket.Builder builder = server.http.newWebSocketBuilder();
        if (protocols.length > 0) {
            builder.subprotocols(protocols[0], Arrays.copyOfRange(protocols, 1, protocols.length));
        }
        return builder.buildAsync(URI.create(server.uri(POD + path).toString().replace("https:", "wss:")), messages)
                .join();
    }

    private static ByteBuffer message(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void commandsEndWhenTheClientEndsTheirInput() throws Exception {
        Messages messages = new Messages();
        WebSocket socket = connect(
                "exec?command=cat&stdin=true&stdout=true&tty=true", messages, "v5.channel.k8s.io", "v4.channel.k8s.io");
        assertThat(socket.getSubprotocol()).isEqualTo("v5.channel.k8s.io");
        assertThat(messages.text()).isEqualTo("\1");
        socket.sendBinary(message("\4{\"Width\":80}"), true).join();
        assertThat(runtime.resizes.poll(1, TimeUnit.MINUTES)).isEqualTo("{\"Width\":80}");
        socket.sendBinary(message("\0hel"), false).join();
        socket.sendBinary(message("lo\377"), true).join();
        assertThat(messages.text()).isEqualTo("\1hello\377");
        socket.sendBinary(message("\377\0"), true).join();
        assertThat(messages.text()).isEqualTo("\3" + SpdyRuntime.SUCCESS);
        assertThat(messages.text()).isEqualTo("closed:1000");
        assertThat(runtime.heads.take())
                .startsWith("POST /exec/token HTTP/1.1\r\n")
                .contains("Upgrade: SPDY/3.1\r\n", "X-Stream-Protocol-Version: v4.channel.k8s.io\r\n")
                .doesNotContain("Authorization", "Sec-WebSocket");
    }

    @Test
    void aCommandFailsIfTheRuntimeIgnoresItsStreams() throws Exception {
        server.close();
        server = ServerFixture.impatient();
        server.cluster.create(Builders.pod("default", "web").onNode(ServerFixture.NODE));
        server.nodes.stream = runtime.uri("/exec/token");
        runtime.ignoresStreams = true;
        Messages messages = new Messages();
        connect("exec?command=date&stdout=true", messages, "v5.channel.k8s.io");
        assertThat(messages.text()).isEqualTo("\1");
        assertThat(messages.text())
                .startsWith("\3{")
                .contains("\"Failure\"", "the container runtime has not accepted the streams within 3 s");
        assertThat(messages.text()).isEqualTo("closed:1000");
    }

    @Test
    void muchGoesThroughUnchanged() throws Exception {
        Messages messages = new Messages();
        WebSocket socket = connect("attach?stdin=true&stdout=true", messages, "v4.channel.k8s.io");
        assertThat(messages.text()).isEqualTo("\1");
        byte[] sent = new byte[1_000_000];
        for (int i = 0; i < sent.length; i++) {
            sent[i] = (byte) (i * 31 + i / 255);
        }
        sent[0] = 0;
        int rounds = 10;
        Thread writer = Thread.ofVirtual().start(() -> {
            for (int i = 0; i < rounds; i++) {
                socket.sendBinary(ByteBuffer.wrap(sent), true).join();
            }
        });
        ByteArrayOutputStream echoed = new ByteArrayOutputStream();
        while (echoed.size() < rounds * (sent.length - 1)) {
            byte[] message = messages.bytes();
            assertThat(message[0]).isEqualTo((byte) 1);
            echoed.write(message, 1, message.length - 1);
        }
        writer.join();
        byte[] once = Arrays.copyOfRange(sent, 1, sent.length);
        for (int i = 0; i < rounds; i++) {
            assertThat(Arrays.equals(
                            echoed.toByteArray(), i * once.length, (i + 1) * once.length, once, 0, once.length))
                    .isTrue();
        }
        socket.abort();
    }

    @Test
    void speaksBase64() throws Exception {
        Messages messages = new Messages();
        WebSocket socket = connect("exec?command=cat&stdin=true&stdout=true", messages, "base64.channel.k8s.io");
        assertThat(messages.text()).isEqualTo("1");
        socket.sendText("0" + Base64.getEncoder().encodeToString("hello".getBytes(StandardCharsets.UTF_8)), true)
                .join();
        assertThat(messages.text())
                .isEqualTo("1" + Base64.getEncoder().encodeToString("hello".getBytes(StandardCharsets.UTF_8)));
        assertThat(runtime.heads.take()).contains("X-Stream-Protocol-Version: v3.channel.k8s.io");
        socket.abort();
    }

    @Test
    void forwardsPorts() throws Exception {
        Messages messages = new Messages();
        WebSocket socket = connect("portforward?ports=80&ports=8080", messages, "v4.channel.k8s.io");
        assertThat(List.of(messages.text(), messages.text(), messages.text(), messages.text()))
                .containsExactly("\0P\0", "\1P\0", "\2\220\37", "\3\220\37");
        socket.sendBinary(message("\2GET /"), true).join();
        assertThat(messages.text()).isEqualTo("\2GET /");
        socket.abort();
        assertThatThrownBy(() -> connect("portforward", new Messages(), "v4.channel.k8s.io"))
                .hasCauseInstanceOf(WebSocketHandshakeException.class);
    }

    @Test
    void thePortsOfAClientThatLeavesEndBeforeTheConnectionToTheRuntime() throws Exception {
        List<Consumer<WebSocket>> waysToLeave = List.of(socket -> socket.sendClose(1000, ""), WebSocket::abort);
        for (Consumer<WebSocket> leave : waysToLeave) {
            leave.accept(connect("portforward?ports=80&ports=8080", new Messages(), "v4.channel.k8s.io"));
            assertThat(runtime.disconnections.poll(1, TimeUnit.MINUTES)).isEqualTo(2);
        }
    }

    /** The JDK's client would not send the name of this protocol. */
    @Test
    void tunnelsSpdy() throws Exception {
        try (FakeRuntime echo = new FakeRuntime(true)) {
            server.nodes.stream = echo.uri("/portforward/token");
            String upgrade = Upgrades.WEBSOCKET.replace("v5.channel.k8s.io", "SPDY/3.1+portforward.k8s.io");
            try (Socket socket = Upgrades.connect(server, "GET", POD + "portforward", upgrade)) {
                InputStream in = socket.getInputStream();
                assertThat(FakeRuntime.head(in).toLowerCase(Locale.ROOT))
                        .startsWith("http/1.1 101 ")
                        .contains("sec-websocket-protocol: spdy/3.1+portforward.k8s.io");
                assertThat(new String(in.readNBytes(7), StandardCharsets.ISO_8859_1))
                        .isEqualTo("\202\5early");
                // A binary message of two bytes, with a mask that changes nothing.
                socket.getOutputStream().write(new byte[] {(byte) 0x82, (byte) 0x82, 0, 0, 0, 0, 1, 2});
                assertThat(in.readNBytes(4)).isEqualTo(new byte[] {(byte) 0x82, 2, 1, 2});
            }
            assertThat(echo.heads.take()).contains("X-Stream-Protocol-Version: portforward.k8s.io");
        }
    }

    @Test
    void sendsLogs() throws Exception {
        assertThat(logLine("binary.k8s.io")).isEqualTo("line\n");
        assertThat(logLine("base64.binary.k8s.io")).isEqualTo("bGluZQo=");
        assertThat(logLine()).isEqualTo("line\n");
        assertThat(server.nodes.lastLog)
                .isInstanceOfSatisfying(
                        NodeAccess.LogRequest.class,
                        log -> assertThat(log.follow()).isTrue());
    }

    @Test
    void aLogThatTheServerCutsShortDoesNotEndNormally() throws Exception {
        try (SubmissionPublisher<ByteBuffer> log = new SubmissionPublisher<>()) {
            server.nodes.log = log;
            Messages messages = new Messages();
            connect("log?follow=true", messages);
            assertThat(messages.text()).isEmpty();
            server.server.stop().toCompletableFuture().get(1, TimeUnit.MINUTES);
            assertThat(messages.text()).isEqualTo("closed:1001");
        }
    }

    private String logLine(String... protocols) throws Exception {
        try (SubmissionPublisher<ByteBuffer> log = new SubmissionPublisher<>()) {
            server.nodes.log = log;
            Messages messages = new Messages();
            connect("log?follow=true", messages, protocols);
            assertThat(messages.text()).isEmpty();
            log.submit(message("line\n"));
            String line = messages.text();
            log.close();
            assertThat(messages.text()).isEqualTo("closed:1000");
            return line;
        }
    }

    /** As web pages do, which cannot send the header Authorization. */
    @Test
    void acceptsATokenAmongTheProtocols() throws Exception {
        HttpClient page = server.client(null);
        try {
            assertThat(upgrade(page, token(ServerFixture.MASTER_TOKEN), "v5.channel.k8s.io"))
                    .isEqualTo("v5.channel.k8s.io");
            assertThat(upgrade(page, token("wrong"), "v5.channel.k8s.io")).isEqualTo("401");
            assertThat(upgrade(page, token(ServerFixture.BOB_TOKEN), "v5.channel.k8s.io"))
                    .isEqualTo("403");
            assertThat(upgrade(page, token(ServerFixture.MASTER_TOKEN))).isEqualTo("401");
            assertThat(upgrade(page, "v5.channel.k8s.io", token("") + "%")).isEqualTo("401");
            assertThat(upgrade(
                            page,
                            token(ServerFixture.MASTER_TOKEN),
                            token(ServerFixture.BOB_TOKEN),
                            "v5.channel.k8s.io"))
                    .isEqualTo("401");
        } finally {
            page.shutdownNow();
        }
    }

    private static String token(String token) {
        return "base64url.bearer.authorization.k8s.io."
                + Base64.getUrlEncoder().withoutPadding().encodeToString(token.getBytes(StandardCharsets.UTF_8));
    }

    /** The chosen protocol, or the code of the refusal. */
    private String upgrade(HttpClient client, String first, String... others) {
        URI exec = URI.create(
                server.uri(POD + "exec?command=cat&stdout=true").toString().replace("https:", "wss:"));
        try {
            WebSocket socket = client.newWebSocketBuilder()
                    .subprotocols(first, others)
                    .buildAsync(exec, new Messages())
                    .join();
            socket.abort();
            return socket.getSubprotocol();
        } catch (CompletionException e) {
            return e.getCause() instanceof WebSocketHandshakeException refused
                    ? "" + refused.getResponse().statusCode()
                    : e.toString();
        }
    }

    @Test
    void refusesBeforeItAgrees() {
        assertThatThrownBy(() -> connect("exec?command=ls&stdout=true", new Messages(), "binary.k8s.io"))
                .cause()
                .isInstanceOfSatisfying(
                        WebSocketHandshakeException.class,
                        refused ->
                                assertThat(refused.getResponse().statusCode()).isEqualTo(403));
        server.nodes.stream = null;
        assertThatThrownBy(() -> connect("exec?command=ls&stdout=true", new Messages(), "v5.channel.k8s.io"))
                .cause()
                .isInstanceOfSatisfying(
                        WebSocketHandshakeException.class,
                        refused ->
                                assertThat(refused.getResponse().statusCode()).isEqualTo(404));
    }
}
