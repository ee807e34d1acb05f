package dev.troupe.testhost.forward;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.channels.SocketChannel;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ForwardTest {
    private static final int TIMEOUT_MILLIS = 30_000;

    private final AtomicInteger attempts = new AtomicInteger();
    private ServerSocket pod;
    private volatile SocketAddress destination;
    private Forward forward;

    @BeforeEach
    void open() throws IOException {
        pod = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        pod.setSoTimeout(TIMEOUT_MILLIS);
        destination = pod.getLocalSocketAddress();
        forward = Forward.open(() -> {
            attempts.incrementAndGet();
            SocketChannel channel = SocketChannel.open();
            channel.configureBlocking(false);
            channel.connect(destination);
            return channel;
        });
    }

    @AfterEach
    void close() throws IOException {
        forward.close();
        pod.close();
    }

    private Socket connect() throws IOException {
        Socket client =
                new Socket(forward.address().getAddress(), forward.address().getPort());
        client.setSoTimeout(TIMEOUT_MILLIS);
        return client;
    }

    private Socket accept() throws IOException {
        Socket server = pod.accept();
        server.setSoTimeout(TIMEOUT_MILLIS);
        return server;
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(UTF_8));
    }

    private static void reset(Socket socket) throws IOException {
        socket.setSoLinger(true, 0);
        socket.close();
    }

    private static void assertIsReset(Socket socket) {
        assertThatThrownBy(() -> socket.getInputStream().read())
                .isInstanceOf(SocketException.class)
                .hasMessageContaining("reset");
    }

    @Test
    void listensOnlyOnTheLoopback() {
        assertThat(forward.address().getAddress().getHostAddress()).isEqualTo("127.0.0.1");
    }

    @Test
    void theServerAnswersAfterTheClientsHalfClose() throws IOException {
        try (Socket client = connect();
                Socket server = accept()) {
            send(client, "question");
            client.shutdownOutput();
            assertThat(server.getInputStream().readAllBytes()).asString().isEqualTo("question");
            send(server, "answer");
            server.shutdownOutput();
            assertThat(client.getInputStream().readAllBytes()).asString().isEqualTo("answer");
        }
        assertThat(forward.lastFailure()).isEmpty();
    }

    @Test
    void anOrderlyEndLosesNothingThatIsStillInBuffers() throws Exception {
        byte[] data = new byte[32 << 20];
        new Random(1).nextBytes(data);
        try (Socket client = connect();
                Socket server = accept()) {
            server.shutdownOutput();
            assertThat(client.getInputStream().read()).isEqualTo(-1);
            FutureTask<Void> upload = new FutureTask<>(() -> {
                client.getOutputStream().write(data);
                client.close();
                return null;
            });
            Thread.startVirtualThread(upload);
            assertThat(server.getInputStream().readAllBytes()).isEqualTo(data);
            upload.get();
        }
    }

    @Test
    void theServersResetComesAfterItsLastBytes() throws IOException {
        try (Socket client = connect();
                Socket server = accept()) {
            send(client, "x");
            assertThat(server.getInputStream().read()).isEqualTo('x');
            send(server, "too large");
            reset(server);
            assertThat(client.getInputStream().readNBytes(9)).asString().isEqualTo("too large");
            assertIsReset(client);
        }
    }

    @Test
    void theClientsResetReachesTheServer() throws IOException {
        try (Socket client = connect();
                Socket server = accept()) {
            send(client, "x");
            assertThat(server.getInputStream().read()).isEqualTo('x');
            reset(client);
            assertIsReset(server);
        }
    }

    @Test
    void aRefusedConnectionIsResetAndNotTriedAgain() throws IOException {
        // A closed listener may still accept: another test can take its port, or fork a process that inherits it.
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            destination = notListening.getLocalSocketAddress();
            assertThatThrownBy(() -> {
                        try (Socket client = connect()) {
                            client.getInputStream().read();
                        }
                    })
                    .isInstanceOf(SocketException.class)
                    .hasMessageContaining("reset");
        }
        assertThat(attempts).hasValue(1);
        assertThat(forward.lastFailure())
                .hasValueSatisfying(reason -> assertThat(reason).contains("refused"));
    }

    @Test
    void itsEndResetsBothSidesAndFreesThePort() throws IOException {
        try (Socket client = connect();
                Socket server = accept()) {
            send(client, "x");
            assertThat(server.getInputStream().read()).isEqualTo('x');
            forward.close();
            assertIsReset(client);
            assertIsReset(server);
        }
        await().untilAsserted(() -> assertThatThrownBy(() -> connect().close()).isInstanceOf(ConnectException.class));
    }
}
