package dev.troupe.node.dra;

import dev.troupe.node.csi.PluginType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The DRA drivers of this node. During a rolling update a driver has several processes, each with its own socket. */
final class DraDrivers implements PluginType {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.-]{0,62}");

    private final Duration timeout;
    private final InstantSource clock;

    /** In the order of their registration. */
    private final List<Registered> registered = new CopyOnWriteArrayList<>();

    private record Registered(String driver, DriverSocket socket) {}

    /** @param timeout of each call to a driver */
    DraDrivers(Duration timeout, InstantSource clock) {
        this.timeout = timeout;
        this.clock = clock;
    }

    @Override
    public Registration register(String name, Path endpoint, List<String> versions) throws IOException {
        if (!NAME.matcher(name).matches()) {
            throw new IOException("not the name of a DRA driver: \"" + DriverSocket.shortened(name) + "\"");
        }
        Registered added = new Registered(name, new DriverSocket(name, endpoint, versions, timeout, clock));
        registered.add(added);
        added.socket().keepConnected();
        return () -> {
            registered.remove(added);
            added.socket().close();
        };
    }

    /** The newest process that is connected, else the newest. */
    DriverSocket get(String driver) throws IOException {
        return find(driver).orElseThrow(() -> new IOException("DRA driver " + driver + " is not registered"));
    }

    private Optional<DriverSocket> find(String driver) {
        List<DriverSocket> newestFirst = sockets(driver);
        return newestFirst.stream()
                .filter(DriverSocket::isConnected)
                .findFirst()
                .or(() -> newestFirst.stream().findFirst());
    }

    private List<DriverSocket> sockets(String driver) {
        return registered.stream()
                .filter(each -> each.driver().equals(driver))
                .map(Registered::socket)
                .toList()
                .reversed();
    }

    /** The report of the newest process that has one. */
    HealthStream.Report health(String driver, String pool, String device) {
        return sockets(driver).stream()
                .map(socket -> socket.health().of(pool, device))
                .filter(report -> !report.equals(HealthStream.Report.UNKNOWN))
                .findFirst()
                .orElse(HealthStream.Report.UNKNOWN);
    }

    void keepConnected() {
        registered.forEach(each -> each.socket().keepConnected());
    }

    Set<String> names() {
        return registered.stream().map(Registered::driver).collect(Collectors.toSet());
    }

    boolean isConnected(String driver) {
        return sockets(driver).stream().anyMatch(DriverSocket::isConnected);
    }
}
