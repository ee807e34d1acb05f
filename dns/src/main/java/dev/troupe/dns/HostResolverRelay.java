package dev.troupe.dns;

import com.typesafe.config.Config;
import dev.troupe.host.network.NetworkNamespace;
import dev.troupe.host.network.Relay;
import dev.troupe.host.network.ResolvConf;
import dev.troupe.protocol.log.FailureLog;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolFamily;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * Lets a node in a network namespace of its own use the host's resolv.conf (ADR 161). It listens at the loopback
 * addresses that the file names, and passes queries unchanged to the same addresses in the host's namespace. It runs until
 * the JVM ends.
 */
public final class HostResolverRelay {
    /** The setting with the file of the host's network namespace. */
    public static final String SETTING = "troupe.services.host-network-namespace";

    private static final FailureLog FAILURES = new FailureLog(LoggerFactory.getLogger(HostResolverRelay.class), "dns");
    private static final int PORT = 53;
    private static final int LARGEST_BYTES = 65_535;
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int AT_ONCE = 1024;

    private final Path hostNetwork;
    private final List<Path> files;
    private final Semaphore room = new Semaphore(AT_ONCE);

    /** An address stays when it has left the file, because programs notice a change late or never. */
    private final Set<String> listening = new HashSet<>();

    private HostResolverRelay(Path hostNetwork, List<Path> files) {
        this.hostNetwork = hostNetwork;
        this.files = files;
    }

    /** Reads {@link #SETTING} from a node's configuration; empty if the node needs no relay. */
    public static Optional<Path> hostNetwork(Config config) {
        return Optional.of(config.getString(SETTING))
                .filter(file -> !file.isEmpty())
                .map(Path::of);
    }

    /**
     * Listens when it returns, and follows changes of resolv.conf.
     *
     * @param hostNetwork the file of the host's network namespace
     * @param resolvConf the file of the cluster's DNS. Other programs always read /etc/resolv.conf
     */
    public static void start(Path hostNetwork, Path resolvConf) {
        HostResolverRelay relay = new HostResolverRelay(hostNetwork, List.of(Path.of("/etc/resolv.conf"), resolvConf));
        relay.follow();
        var _ = Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory())
                .scheduleWithFixedDelay(relay::follow, 1, 1, TimeUnit.SECONDS);
    }

    private void follow() {
        for (Path file : files) {
            for (String server : ResolvConf.read(file).loopbackServers()) {
                if (server.equals(LocalResolver.RESOLVED)) {
                    listen(LocalResolver.RESOLVED_PROXY);
                }
                listen(server);
            }
        }
    }

    private void listen(String server) {
        if (listening.contains(server)) {
            return;
        }
        try {
            open(server);
            listening.add(server);
        } catch (IOException | IllegalArgumentException | UnsupportedOperationException e) {
            FAILURES.warn("relay queries to the host's DNS server", server, e);
        }
    }

    /** A node and its stand-in have the ports together while one takes over from the other. */
    private void open(String server) throws IOException {
        InetSocketAddress address = address(server);
        // UpstreamServers looks among the IPv4 sockets for systemd-resolved, and Java's default is an IPv6 socket.
        ProtocolFamily family = address.getAddress() instanceof Inet4Address
                ? StandardProtocolFamily.INET
                : StandardProtocolFamily.INET6;
        DatagramSocket datagrams = DatagramChannel.open(family).socket();
        ServerSocketChannel connections = ServerSocketChannel.open(family);
        try {
            connections.setOption(StandardSocketOptions.SO_REUSEPORT, true).bind(address);
            datagrams.setReuseAddress(true);
            datagrams.bind(address);
        } catch (IOException e) {
            connections.close();
            datagrams.close();
            throw e;
        }
        var _ = new Relay(connections, "the host's " + server, () -> atHost(server, this::connect));
        Thread.ofVirtual().start(() -> receive(datagrams, server));
    }

    private void receive(DatagramSocket datagrams, String server) {
        byte[] buffer = new byte[LARGEST_BYTES];
        while (true) {
            DatagramPacket query = new DatagramPacket(buffer, buffer.length);
            try {
                datagrams.receive(query);
            } catch (IOException e) {
                FAILURES.warn("receive", "a query", e);
                continue;
            }
            query.setData(Arrays.copyOf(buffer, query.getLength()));
            // Without room, the client asks again.
            if (room.tryAcquire()) {
                Thread.ofVirtual().start(() -> answer(datagrams, query, server));
            } else {
                FAILURES.warn("relay a query to the host's DNS server", server, "too many queries wait");
            }
        }
    }

    private void answer(DatagramSocket datagrams, DatagramPacket query, String server) {
        try {
            DatagramPacket response = atHost(server, target -> ask(target, query.getData()));
            response.setSocketAddress(query.getSocketAddress());
            datagrams.send(response);
        } catch (IOException e) {
            FAILURES.warn("relay a query to the host's DNS server", server, e);
        } finally {
            room.release();
        }
    }

    private DatagramPacket ask(InetSocketAddress target, byte[] query) throws IOException {
        try (DatagramSocket socket = NetworkNamespace.create(hostNetwork, () -> new DatagramSocket(null))) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.connect(target);
            socket.send(new DatagramPacket(query, query.length));
            DatagramPacket response = new DatagramPacket(new byte[LARGEST_BYTES], LARGEST_BYTES);
            socket.receive(response);
            return response;
        }
    }

    private SocketChannel connect(InetSocketAddress target) throws IOException {
        SocketChannel channel = NetworkNamespace.create(hostNetwork, SocketChannel::open);
        channel.connect(target); // a failure closes it
        return channel;
    }

    private interface Exchange<T> {
        T with(InetSocketAddress target) throws IOException;
    }

    /** Before version 250, systemd-resolved has only its first address. */
    private static <T> T atHost(String server, Exchange<T> exchange) throws IOException {
        try {
            return exchange.with(address(server));
        } catch (SocketException refused) {
            if (!server.equals(LocalResolver.RESOLVED_PROXY)) {
                throw refused;
            }
            return exchange.with(address(LocalResolver.RESOLVED));
        }
    }

    private static InetSocketAddress address(String server) {
        return new InetSocketAddress(InetAddress.ofLiteral(server), PORT);
    }
}
