package dev.troupe.testkit;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;

/** An HTTP proxy that wants a password. Every host is this machine for it, so tests can use names that nobody resolves. */
public final class ForwardProxy implements AutoCloseable {
    private static final String LOGIN =
            "Basic " + Base64.getEncoder().encodeToString("me:p@ss+".getBytes(StandardCharsets.UTF_8));

    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<String> passed = new CopyOnWriteArrayList<>();

    public ForwardProxy() throws IOException {
        threads.execute(this::accept);
    }

    /** The value for {@code HTTPS_PROXY}, with the password. */
    public String url() {
        return "http://me:p%40ss+@" + address();
    }

    public String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** The method and target of the first request of each connection that had the password. */
    public List<String> passed() {
        return List.copyOf(passed);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = server.accept();
                threads.execute(() -> serve(client));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private void serve(Socket client) {
        try (client) {
            String head = head(client.getInputStream());
            if (head.lines().noneMatch(line -> line.equalsIgnoreCase("Proxy-Authorization: " + LOGIN))) {
                write(client, "HTTP/1.1 407 Proxy Authentication Required\r\nContent-Length: 0\r\n\r\n");
                return;
            }
            String[] request = head.split(" ", 3);
            boolean tunnel = request[0].equals("CONNECT");
            passed.add(request[0] + ' ' + request[1]);
            int port = URI.create((tunnel ? "//" : "") + request[1]).getPort();
            try (Socket target = new Socket(InetAddress.getLoopbackAddress(), port)) {
                write(tunnel ? client : target, tunnel ? "HTTP/1.1 200 OK\r\n\r\n" : head);
                threads.execute(() -> copy(client, target));
                copy(target, client);
            }
        } catch (IOException | RejectedExecutionException gone) {
            // The client sees its connection end.
        }
    }

    private static String head(InputStream from) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = from.read();
            if (next < 0) {
                throw new EOFException(head.toString());
            }
            head.append((char) next);
        }
        return head.toString();
    }

    private static void write(Socket to, String text) throws IOException {
        to.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException closed) {
            // The other direction has ended first.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
    }
}
