package dev.troupe.vxlan.encryption;

import dev.troupe.testkit.InNamespace;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Both ends of a TCP connection between two network namespaces. */
record Conversation(Socket client, Socket server) implements AutoCloseable {
    private static final int WAIT_MILLIS = 3000;

    static Conversation open(String from, String to, String address, int port) throws IOException {
        InetSocketAddress target = new InetSocketAddress(address, port);
        Socket client = in(from, SocketChannel::open).socket();
        try (ServerSocketChannel listener =
                in(to, () -> ServerSocketChannel.open().bind(target))) {
            client.connect(target, WAIT_MILLIS);
            listener.socket().setSoTimeout(WAIT_MILLIS);
            return new Conversation(client, listener.socket().accept());
        } catch (IOException e) {
            client.close();
            throw e;
        }
    }

    /** Whether a text gets there and back. */
    boolean echoes(String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        client.setSoTimeout(WAIT_MILLIS);
        server.setSoTimeout(WAIT_MILLIS);
        client.getOutputStream().write(bytes);
        server.getOutputStream().write(server.getInputStream().readNBytes(bytes.length));
        return Arrays.equals(client.getInputStream().readNBytes(bytes.length), bytes);
    }

    @Override
    public void close() throws IOException {
        try (server) {
            client.close();
        }
    }

    /** Opens a socket in a network namespace. */
    static <T> T in(String namespace, Callable<T> opening) throws IOException {
        FutureTask<T> task = new FutureTask<>(opening);
        new InNamespace(namespace).execute(task);
        try {
            return task.get();
        } catch (ExecutionException | InterruptedException e) {
            throw new IOException(e);
        }
    }
}
