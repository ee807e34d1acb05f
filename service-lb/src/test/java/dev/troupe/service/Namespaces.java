package dev.troupe.service;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.testkit.HostProgram;
import dev.troupe.testkit.InNamespace;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** Network namespaces for tests with real packets. Commands are written with IPv4 addresses, see {@link Addressing}. */
public final class Namespaces implements AutoCloseable {
    /** The answer where a connection is refused. */
    public static final String REFUSED = "refused";

    /** The answer where packets are dropped. */
    public static final String SILENT = "silent";

    /** For packets that must arrive. */
    public static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final List<Addressing> families;
    private final List<String> names = new ArrayList<>();
    private final List<Closeable> sockets = new ArrayList<>();

    /** @param families in which all addresses and routes are created */
    public Namespaces(IpFamily... families) {
        this.families = Stream.of(families).map(Addressing::new).toList();
    }

    /** Creates one whose addresses can be used at once, and returns its name. */
    public String add(String prefix) {
        String name = prefix + "-" + ProcessHandle.current().pid();
        HostProgram.run("ip", "netns", "add", name);
        names.add(name);
        run(name, "sysctl", "-qw", "net.ipv6.conf.default.accept_dad=0");
        ip(name, "link set lo up");
        return name;
    }

    /** Creates one that forwards packets. */
    public String addRouter(String prefix) {
        String name = add(prefix);
        run(name, "sysctl", "-qw", "net.ipv4.ip_forward=1", "net.ipv6.conf.all.forwarding=1");
        return name;
    }

    /** Creates a node with the bridge {@code pods0}. */
    public String addNode(String prefix, String gateway) {
        String name = addRouter(prefix);
        ip(name, "link add pods0 up type bridge", "addr add " + gateway + "/24 dev pods0");
        return name;
    }

    /** Creates a pod on a node's bridge, as the bridge plugin does: it may reach itself through its Service. */
    public String addPod(String prefix, String node, String address) {
        String name = add(prefix);
        ip(name, "link add eth0 up type veth peer name " + prefix + " netns " + node);
        ip(node, "link set " + prefix + " master pods0 up", "link set " + prefix + " type bridge_slave hairpin on");
        ip(name, "addr add " + address + "/24 dev eth0", "route add default via " + address.replaceAll("\\d+$", "1"));
        return name;
    }

    /** Connects two namespaces by devices named {@code up0}. */
    public void link(String first, String firstAddress, String second, String secondAddress) {
        ip(first, "link add up0 up type veth peer name up0 netns " + second);
        ip(first, "addr add " + firstAddress + "/24 dev up0");
        ip(second, "link set up0 up", "addr add " + secondAddress + "/24 dev up0");
    }

    /** Runs commands of {@code ip}; those with addresses once for each family. */
    public void ip(String namespace, String... commands) {
        Stream.of(commands)
                .flatMap(command ->
                        families.stream().map(family -> family.text(command)).distinct())
                .map(Namespaces::usableAtOnce)
                .forEach(command -> HostProgram.run(("ip -n " + namespace + " " + command).split(" ")));
    }

    /** Even with {@code accept_dad=0}, an IPv6 address is tentative for a moment, and no socket can bind to it. */
    private static String usableAtOnce(String command) {
        return command.startsWith("addr add ") && command.contains(":") ? command + " nodad" : command;
    }

    public static String run(String namespace, String... command) {
        return HostProgram.run(Stream.concat(Stream.of("ip", "netns", "exec", namespace), Stream.of(command))
                .toArray(String[]::new));
    }

    /** Runs something on a thread in a namespace; its sockets stay there. */
    public static <T> T in(String namespace, Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        new InNamespace(namespace).execute(task);
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Answers connections to any address with the server's address and the client's. */
    public void serve(String namespace, int port) {
        ServerSocket server = in(namespace, () -> new ServerSocket(port, 1024));
        repeat(server, () -> {
            try (Socket client = server.accept()) {
                String answer = Addressing.written(client.getLocalAddress()) + " "
                        + Addressing.written(client.getInetAddress());
                client.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
            }
        });
    }

    /** Answers datagrams with the server's address. */
    public void serveUdp(String namespace, IpAddress address, int port) {
        DatagramSocket server = in(namespace, () -> new DatagramSocket(port, address.toInetAddress()));
        repeat(server, () -> {
            DatagramPacket packet = new DatagramPacket(new byte[100], 100);
            server.receive(packet);
            packet.setData(Addressing.written(address.toInetAddress()).getBytes(StandardCharsets.UTF_8));
            server.send(packet);
        });
    }

    private interface Exchange {
        void run() throws IOException;
    }

    private void repeat(Closeable socket, Exchange exchange) {
        Thread thread = Thread.ofVirtual().start(() -> {
            try {
                while (true) {
                    exchange.run();
                }
            } catch (IOException e) {
                if (!Thread.currentThread().isInterrupted()) {
                    throw new UncheckedIOException(e);
                }
            }
        });
        sockets.add(thread::interrupt);
        sockets.add(socket);
    }

    /** Connects repeatedly, and counts the answers. */
    public static Map<String, Integer> ask(String namespace, InetAddress to, int port, int times, Duration timeout) {
        return in(namespace, () -> {
            Map<String, Integer> counts = new TreeMap<>();
            for (int i = 0; i < times; i++) {
                counts.merge(answer(new InetSocketAddress(to, port), timeout), 1, Integer::sum);
            }
            return counts;
        });
    }

    private static String answer(InetSocketAddress server, Duration timeout) throws IOException {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(server, (int) timeout.toMillis());
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (ConnectException refused) {
            return REFUSED;
        } catch (SocketTimeoutException dropped) {
            return SILENT;
        }
    }

    @Override
    public void close() throws IOException {
        for (Closeable socket : sockets) {
            socket.close();
        }
        names.forEach(name -> HostProgram.run("ip", "netns", "delete", name));
    }
}
