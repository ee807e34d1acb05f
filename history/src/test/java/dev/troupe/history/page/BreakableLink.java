package dev.troupe.history.page;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Passes connections to a port of this machine, unless it is broken. */
final class BreakableLink implements AutoCloseable {
    private final ServerSocket entrance = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private boolean broken;

    BreakableLink(int target) throws IOException {
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    pass(entrance.accept(), target);
                }
            } catch (IOException closed) {
                // The test is over.
            }
        });
    }

    int port() {
        return entrance.getLocalPort();
    }

    private synchronized void pass(Socket client, int target) throws IOException {
        if (broken) {
            client.close();
            return;
        }
        Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
        sockets.addAll(List.of(client, server));
        Thread.startVirtualThread(() -> copy(client, server));
        Thread.startVirtualThread(() -> copy(server, client));
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException closed) {
            // The other direction ends too.
        }
    }

    /** Ends all connections, and each new one. */
    synchronized void cut() throws IOException {
        broken = true;
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    synchronized void heal() {
        broken = false;
    }

    @Override
    public void close() throws IOException {
        entrance.close();
        cut();
    }
}
