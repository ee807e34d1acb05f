package dev.troupe.host.network;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Chooses loopback ports for servers that listen later, or again after a restart. Port 0 does not serve them: the kernel would
 * choose from the range that it also gives to any other socket in the meantime.
 */
public final class UnusedPorts {
    private static final int ATTEMPTS = 100;
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private UnusedPorts() {}

    /** Returns a free port above the kernel's default range, where a machine's other services rarely listen. */
    public static int choose() throws IOException {
        return chooseBetween(61_000, 65_535);
    }

    /**
     * Returns a free port from a wider range, below those of Troupe's other servers. It is for servers of which many may start together, and which
     * need seconds until they listen.
     */
    public static int chooseAmongMany() throws IOException {
        return chooseBetween(12_000, 19_999);
    }

    private static int chooseBetween(int first, int last) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            int port = ThreadLocalRandom.current().nextInt(first, last + 1);
            if (isFree(port)) {
                return port;
            }
        }
        throw new IOException("found no free port of 127.0.0.1 between " + first + " and " + last);
    }

    /** Returns whether a server could listen at this port of 127.0.0.1 now. */
    public static boolean isFree(int port) throws IOException {
        try (ServerSocket probe = new ServerSocket(port, 1, LOOPBACK)) {
            return probe.isBound();
        } catch (BindException taken) {
            return false;
        }
    }
}
