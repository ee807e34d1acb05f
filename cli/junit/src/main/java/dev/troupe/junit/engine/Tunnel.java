package dev.troupe.junit.engine;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Multiplexes connections over the standard input and output of a container. Either side can open one. Thread-safe.
 *
 * <p>A frame has its type, the number of its connection as the receiver knows it, the length of its payload, and the payload. Each side counts
 * its own connections from 1, and knows those of the other side by their negated numbers.
 */
final class Tunnel {
    static final int MAX_PAYLOAD_BYTES = 1 << 16;

    enum Frame {
        /** Has the words of a target, separated by zeros. */
        OPEN,
        ACCEPT,
        DATA,
        /** Allows the receiver to send so many more bytes. */
        CREDIT,
        /** The sender has no more data. */
        END,
        /** Ends both directions, and has the reason. */
        RESET
    }

    /** Serves a connection of the other side, on a thread of its own. It is closed afterwards, and an exception resets it. */
    @FunctionalInterface
    interface Server {
        void serve(List<String> target, TunnelConnection connection) throws IOException, InterruptedException;
    }

    private static final List<Frame> FRAMES = List.of(Frame.values());

    private final DataInputStream in;
    private final DataOutputStream out;
    private final Map<Integer, TunnelConnection> connections = new ConcurrentHashMap<>();
    private final AtomicInteger opened = new AtomicInteger();
    private volatile boolean hasEnded;

    Tunnel(InputStream in, OutputStream out) {
        this.in = new DataInputStream(new BufferedInputStream(in, MAX_PAYLOAD_BYTES));
        this.out = new DataOutputStream(new BufferedOutputStream(out, 2 * MAX_PAYLOAD_BYTES));
    }

    /** Returns when the other side has accepted the connection. */
    TunnelConnection open(String... target) throws IOException {
        return open(List.of(target));
    }

    TunnelConnection open(List<String> target) throws IOException {
        int number = opened.incrementAndGet();
        TunnelConnection connection = add(number);
        if (hasEnded) {
            endConnections();
        }
        send(Frame.OPEN, number, String.join("\0", target).getBytes(StandardCharsets.UTF_8));
        connection.awaitAcceptance();
        return connection;
    }

    private TunnelConnection add(int number) {
        TunnelConnection connection = new TunnelConnection(this, number);
        connections.put(number, connection);
        return connection;
    }

    void remove(int number) {
        connections.remove(number);
    }

    synchronized void send(Frame frame, int number, byte[] payload) throws IOException {
        out.writeByte(FRAMES.indexOf(frame));
        out.writeInt(-number);
        out.writeInt(payload.length);
        out.write(payload);
        out.flush();
    }

    /** Delivers frames until the other side is gone. It never waits for a connection, so a slow one does not delay the others. */
    void run(Server server) throws IOException {
        try {
            for (int type = in.read(); type >= 0; type = in.read()) {
                int number = in.readInt();
                int length = in.readInt();
                if (type >= FRAMES.size() || length < 0 || length > MAX_PAYLOAD_BYTES) {
                    throw new IOException("something else has written to the standard output of the container engine");
                }
                byte[] payload = new byte[length];
                in.readFully(payload);
                deliver(FRAMES.get(type), number, payload, server);
            }
        } finally {
            hasEnded = true;
            endConnections();
        }
    }

    private void deliver(Frame frame, int number, byte[] payload, Server server) {
        if (frame == Frame.OPEN) {
            List<String> target = List.of(new String(payload, StandardCharsets.UTF_8).split("\0", -1));
            TunnelConnection connection = add(number);
            Daemons.start("serving " + target.get(0), () -> serve(server, target, connection));
            return;
        }
        TunnelConnection connection = connections.get(number);
        if (connection != null) {
            connection.receive(frame, payload);
        }
    }

    private static void serve(Server server, List<String> target, TunnelConnection connection) {
        try {
            server.serve(target, connection);
            connection.close();
        } catch (IOException | InterruptedException | RuntimeException e) {
            connection.reset(e.toString());
        }
    }

    private void endConnections() {
        byte[] reason = "the container has ended".getBytes(StandardCharsets.UTF_8);
        connections.values().forEach(connection -> connection.receive(Frame.RESET, reason));
    }
}
