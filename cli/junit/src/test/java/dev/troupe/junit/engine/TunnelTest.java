package dev.troupe.junit.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** TCP connections through both ends of a tunnel. */
class TunnelTest {
    private static final int TIMEOUT_MILLIS = 60_000;

    private Pipe outward;
    private Pipe inward;
    private Tunnel outside;
    private ServerSocket server;
    private ServerSocketChannel entrance;

    @BeforeEach
    void open() throws IOException {
        outward = Pipe.open();
        inward = Pipe.open();
        outside = start(outward, inward);
        start(inward, outward);
        server = new ServerSocket(0, 0, InetAddress.getByName(Sockets.LOOPBACK));
        server.setSoTimeout(TIMEOUT_MILLIS);
        entrance = Sockets.listen(0);
        Sockets.forward(entrance, outside, Sockets.LOOPBACK, server.getLocalPort());
    }

    private static Tunnel start(Pipe in, Pipe out) {
        Tunnel tunnel = new Tunnel(Channels.newInputStream(in.source()), Channels.newOutputStream(out.sink()));
        Daemons.start("tunnel", () -> tunnel.run(Sockets::connect));
        return tunnel;
    }

    @AfterEach
    void close() throws IOException {
        entrance.close();
        server.close();
        outward.sink().close();
        inward.sink().close();
    }

    private Socket connect() throws IOException {
        Socket client = new Socket(Sockets.LOOPBACK, Sockets.port(entrance));
        client.setSoTimeout(TIMEOUT_MILLIS);
        return client;
    }

    private Socket accept() throws IOException {
        Socket accepted = server.accept();
        accepted.setSoTimeout(TIMEOUT_MILLIS);
        return accepted;
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(UTF_8));
    }

    private static void assertIsReset(Socket socket) {
        assertThatThrownBy(() -> socket.getInputStream().read())
                .isInstanceOf(SocketException.class)
                .hasMessageContaining("reset");
    }

    @Test
    void listensOnlyOnTheLoopback() {
        assertThat(entrance.socket().getInetAddress().getHostAddress()).isEqualTo("127.0.0.1");
    }

    @Test
    void theServerAnswersAfterTheClientsHalfClose() throws IOException {
        try (Socket client = connect();
                Socket peer = accept()) {
            send(client, "question");
            client.shutdownOutput();
            assertThat(peer.getInputStream().readAllBytes()).asString().isEqualTo("question");
            send(peer, "answer");
            peer.shutdownOutput();
            assertThat(client.getInputStream().readAllBytes()).asString().isEqualTo("answer");
        }
    }

    /** The last end and the closing of the connection come from two threads. */
    @Test
    void noOrderlyEndTurnsIntoAReset() throws IOException {
        for (int round = 0; round < 200; round++) {
            theServerAnswersAfterTheClientsHalfClose();
        }
    }

    @Test
    void aConnectionThatNobodyReadsDelaysNoOtherAndLosesNothing() throws Exception {
        byte[] data = new byte[32 << 20];
        new Random(1).nextBytes(data);
        try (Socket uploader = connect();
                Socket slow = accept()) {
            FutureTask<Void> upload = new FutureTask<>(() -> {
                uploader.getOutputStream().write(data);
                uploader.shutdownOutput();
                return null;
            });
            Daemons.start("upload", upload::run);
            assertThat(slow.getInputStream().read()).isEqualTo(Byte.toUnsignedInt(data[0]));

            theServerAnswersAfterTheClientsHalfClose();

            assertThat(upload).as("the writer waits for the reader").isNotDone();
            assertThat(slow.getInputStream()).hasSameContentAs(new ByteArrayInputStream(data, 1, data.length));
            upload.get();
        }
    }

    @Test
    void theServersResetComesAfterItsLastBytes() throws IOException {
        try (Socket client = connect();
                Socket peer = accept()) {
            send(client, "x");
            assertThat(peer.getInputStream().read()).isEqualTo('x');
            send(peer, "too large");
            peer.setSoLinger(true, 0);
            peer.close();
            assertThat(client.getInputStream().readNBytes(9)).asString().isEqualTo("too large");
            assertIsReset(client);
        }
    }

    @Test
    void aRefusalHasItsReason() throws IOException {
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(Sockets.LOOPBACK, 0));
            String port = Integer.toString(notListening.getLocalPort());
            assertThatThrownBy(() -> outside.open("tcp", Sockets.LOOPBACK, port))
                    .hasMessageContaining("Connection refused");
        }
    }

    @Test
    void itsEndResetsAllConnectionsAndRefusesNewOnes() throws IOException {
        try (Socket client = connect();
                Socket peer = accept()) {
            send(client, "x");
            assertThat(peer.getInputStream().read()).isEqualTo('x');
            outward.sink().close();
            assertIsReset(client);
        }
        assertThatThrownBy(() -> outside.open("tcp", Sockets.LOOPBACK, "1")).hasMessage("the container has ended");
    }

    @Test
    void textInPlaceOfFramesIsNamedAsTheCause() {
        byte[] banner = "Emulating the Docker CLI".getBytes(UTF_8);
        Tunnel tunnel = new Tunnel(new ByteArrayInputStream(banner), OutputStream.nullOutputStream());
        assertThatThrownBy(() -> tunnel.run(Sockets::connect)).hasMessageContaining("standard output");
    }
}
