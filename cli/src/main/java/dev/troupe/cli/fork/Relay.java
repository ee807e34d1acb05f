package dev.troupe.cli.fork;

import dev.troupe.api.Failures;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes connections on to another address, until it is closed. */
final class Relay implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Relay.class);
    private static final int BUFFER_BYTES = 32 * 1024;

    private final ServerSocketChannel server;

    /** @param server is bound */
    Relay(ServerSocketChannel server, SocketAddress target) {
        this.server = server;
        Thread.startVirtualThread(() -> accept(target));
    }

    private void accept(SocketAddress target) {
        try {
            while (true) {
                SocketChannel client = server.accept();
                Thread.startVirtualThread(() -> pass(client, target));
            }
        } catch (IOException e) {
            if (server.isOpen()) {
                LOG.warn("no longer passing connections to {}: {}", target, Failures.text(e));
            }
        }
    }

    private static void pass(SocketChannel client, SocketAddress target) {
        try (client;
                SocketChannel other = SocketChannel.open(target)) {
            Thread.startVirtualThread(() -> copy(client, other));
            copy(other, client);
        } catch (IOException e) {
            LOG.warn("cannot connect to {}: {}", target, Failures.text(e));
        }
    }

    /** Closes the receiver at the end: TLS has no use for half of a connection. */
    private static void copy(SocketChannel from, SocketChannel to) {
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try (to) {
            while (from.read(buffer.clear()) >= 0) {
                buffer.flip();
                while (buffer.hasRemaining()) {
                    to.write(buffer);
                }
            }
        } catch (IOException e) {
            LOG.debug("a connection has ended", e);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
