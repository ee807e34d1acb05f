package dev.troupe.host.network;

import dev.troupe.api.Failures;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes connections on to another address, until it is closed. */
public final class Relay implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Relay.class);
    private static final int BUFFER_BYTES = 32 * 1024;

    private final ServerSocketChannel server;
    private final String target;
    private final Connector connector;
    private final ThreadFactory threads;
    private final Runnable hold;
    private final Set<SocketChannel> clients = ConcurrentHashMap.newKeySet();

    /** Opens a connection to the target. */
    @FunctionalInterface
    public interface Connector {
        SocketChannel connect() throws IOException;
    }

    /** @param server is bound */
    public Relay(ServerSocketChannel server, SocketAddress target) {
        this(server, target, Thread.ofVirtual().factory(), () -> {});
    }

    /**
     * @param server is bound
     * @param hold blocks for as long as nothing may pass: no connection, no data, and no end of a connection
     */
    public Relay(ServerSocketChannel server, SocketAddress target, ThreadFactory threads, Runnable hold) {
        this(server, target.toString(), () -> SocketChannel.open(target), threads, hold);
    }

    /**
     * @param server is bound
     * @param target what the log calls it
     */
    public Relay(ServerSocketChannel server, String target, Connector connector) {
        this(server, target, connector, Thread.ofVirtual().factory(), () -> {});
    }

    private Relay(
            ServerSocketChannel server, String target, Connector connector, ThreadFactory threads, Runnable hold) {
        this.server = server;
        this.target = target;
        this.connector = connector;
        this.threads = threads;
        this.hold = hold;
        threads.newThread(this::accept).start();
    }

    private void accept() {
        try {
            while (true) {
                SocketChannel client = server.accept();
                clients.add(client);
                hold.run();
                threads.newThread(() -> pass(client)).start();
            }
        } catch (IOException e) {
            if (server.isOpen()) {
                LOG.warn("no longer passing connections to {}: {}", target, Failures.text(e));
            }
        }
    }

    private void pass(SocketChannel client) {
        try (client;
                SocketChannel other = connector.connect()) {
            threads.newThread(() -> copy(client, other)).start();
            copy(other, client);
        } catch (IOException e) {
            LOG.warn("cannot connect to {}: {}", target, Failures.text(e));
        } finally {
            clients.remove(client);
        }
    }

    /** Closes the receiver at the end: TLS has no use for half of a connection. */
    private void copy(SocketChannel from, SocketChannel to) {
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try (to) {
            if (to.supportedOptions().contains(StandardSocketOptions.TCP_NODELAY)) {
                to.setOption(StandardSocketOptions.TCP_NODELAY, true);
            }
            while (true) {
                int count = from.read(buffer.clear());
                hold.run();
                if (count < 0 || !server.isOpen()) {
                    return;
                }
                buffer.flip();
                while (buffer.hasRemaining()) {
                    to.write(buffer);
                }
            }
        } catch (IOException e) {
            LOG.debug("a connection has ended", e);
        }
    }

    /** Stops listening and ends the open connections. Data that is being held never arrives. */
    @Override
    public void close() throws IOException {
        server.close();
        for (SocketChannel client : clients) {
            client.close();
        }
    }
}
