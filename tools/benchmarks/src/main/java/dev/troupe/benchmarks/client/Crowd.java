package dev.troupe.benchmarks.client;

import dev.troupe.apicommands.access.LocalNodeStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** Connections without requests. Some complete the TLS handshake, the others do not even start it. */
public final class Crowd implements AutoCloseable {
    private static final int ONE_WITH_TLS_OF = 50;
    private static final int POLL_INTERVAL = 1_000;
    private static final int TIMEOUT_MILLIS = 10_000;

    private final InetSocketAddress server;
    private final SSLContext tls;
    private final List<SocketChannel> open = new ArrayList<>();
    private final ByteBuffer said = ByteBuffer.allocate(8192);

    public Crowd(String address, SSLContext tls) {
        this.server = new InetSocketAddress(address, LocalNodeStatus.API_PORT);
        this.tls = tls;
    }

    /** Opens this many and keeps those that the server does not close; returns how many it has accepted. */
    public int open(int count) throws IOException {
        int taken = 0;
        for (int number = 0; number < count; number++) {
            if (number % POLL_INTERVAL == 0) {
                // Each is an open file of this process, which may not have many more than these.
                leaveClosed();
            }
            try {
                SocketChannel channel = SocketChannel.open(server);
                open.add(channel);
                if (number % ONE_WITH_TLS_OF == 0) {
                    agree(channel);
                }
                channel.configureBlocking(false);
                taken++;
            } catch (IOException refused) {
                // The next one may be accepted.
            }
        }
        leaveClosed();
        return taken;
    }

    /** How many connections the server has not closed. */
    public int kept() {
        return open.size();
    }

    private void agree(SocketChannel channel) throws IOException {
        channel.socket().setSoTimeout(TIMEOUT_MILLIS);
        SSLSocket socket = (SSLSocket)
                tls.getSocketFactory().createSocket(channel.socket(), server.getHostString(), server.getPort(), false);
        socket.startHandshake();
    }

    private void leaveClosed() throws IOException {
        List<SocketChannel> closed = open.stream().filter(this::isClosed).toList();
        open.removeAll(Set.copyOf(closed));
        for (SocketChannel channel : closed) {
            channel.close();
        }
    }

    private boolean isClosed(SocketChannel channel) {
        try {
            int read;
            do {
                said.clear();
                read = channel.isBlocking() ? -1 : channel.read(said);
            } while (read > 0);
            return read < 0;
        } catch (IOException reset) {
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        for (SocketChannel channel : open) {
            channel.close();
        }
    }
}
