package dev.troupe.host.network;

import dev.troupe.api.IpAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** This machine's host name, and its address for others. */
public final class HostAddress {
    /** An address of the documentation range: nobody uses it, and nothing is sent there. */
    private static final InetSocketAddress OUTSIDE = new InetSocketAddress("192.0.2.1", 9);

    private HostAddress() {}

    /** The host's name in lower case. */
    public static String hostName() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname"))
                    .strip()
                    .toLowerCase(Locale.ROOT);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether this is an IPv4 address, not a name. */
    public static boolean isAddress(String host) {
        return IpAddress.readV4(host).isPresent();
    }

    /**
     * The source address of packets on the default route.
     *
     * @throws IllegalArgumentException if there is no such route
     */
    public static String ofDefaultRoute() {
        try (DatagramSocket socket = new DatagramSocket()) {
            // Connecting a datagram socket only looks up the route.
            socket.connect(OUTSIDE);
            InetAddress local = socket.getLocalAddress();
            if (!local.isAnyLocalAddress() && !local.isLoopbackAddress()) {
                return local.getHostAddress();
            }
        } catch (IOException | UncheckedIOException e) {
            throw new IllegalArgumentException(noRoute(), e);
        }
        throw new IllegalArgumentException(noRoute());
    }

    private static String noRoute() {
        return "this machine has no default route; set its address with --apiserver-advertise-address";
    }

    /** Whether a network device of this machine has this IPv4 address. */
    public static boolean isOwn(String address) {
        InetAddress parsed = InetAddress.ofLiteral(address);
        try {
            return parsed.isLoopbackAddress() || NetworkInterface.getByInetAddress(parsed) != null;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read this machine's network devices", e);
        }
    }
}
