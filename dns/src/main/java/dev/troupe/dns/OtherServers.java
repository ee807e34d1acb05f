package dev.troupe.dns;

import dev.troupe.api.Failures;
import dev.troupe.api.IpAddress;
import dev.troupe.host.network.ResolvConf;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Resolver;
import org.xbill.DNS.SimpleResolver;

/** The servers for all other names: those in the current resolv.conf, since machines move between networks. */
final class OtherServers implements Supplier<List<Resolver>> {
    private static final Logger LOG = LoggerFactory.getLogger(OtherServers.class);
    private static final int PORT = 53;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final long REFRESH_NANOS = Duration.ofSeconds(5).toNanos();

    static {
        // dnsjava's hook would end forwarding at SIGTERM, while this server is still asked.
        System.setProperty("dnsjava.nio.register_shutdown_hook", "false");
    }

    private final Path resolvConf;
    private final Path behindResolved;
    private final IpAddress own;
    private final boolean ofTheMachine;
    private final LongSupplier nanoClock;
    private List<String> addresses = List.of();
    private List<Resolver> servers = List.of();
    private long refreshedNanos;
    private boolean refreshed;

    /**
     * @param own the address of the cluster's DNS, which is skipped
     * @param ofTheMachine whether this process reaches servers at the machine's loopback addresses
     */
    OtherServers(Path resolvConf, String own, boolean ofTheMachine, LongSupplier nanoClock) {
        this(resolvConf, ResolvConf.BEHIND_RESOLVED, own, ofTheMachine, nanoClock);
    }

    /** @param behindResolved lists the upstream servers of systemd-resolved */
    OtherServers(Path resolvConf, Path behindResolved, String own, boolean ofTheMachine, LongSupplier nanoClock) {
        this.resolvConf = resolvConf;
        this.behindResolved = behindResolved;
        this.own = IpAddress.parse(own);
        this.ofTheMachine = ofTheMachine;
        this.nanoClock = nanoClock;
    }

    /** A server that the rules name. */
    static Resolver at(InetSocketAddress address, boolean tcp) {
        SimpleResolver server = new SimpleResolver(address);
        server.setTimeout(TIMEOUT);
        server.setTCP(tcp);
        return server;
    }

    @Override
    public synchronized List<Resolver> get() {
        long now = nanoClock.getAsLong();
        if (!refreshed || now - refreshedNanos > REFRESH_NANOS) {
            refreshedNanos = now;
            refresh();
            refreshed = true;
        }
        return servers;
    }

    /**
     * systemd-resolved hides names of the public DNS behind those of /etc/hosts, so its upstream servers take its place.
     * It stays if it lists none, as when they have another port than 53.
     */
    private List<String> pastResolved(String server) {
        List<String> upstream = server.equals(LocalResolver.RESOLVED)
                ? ResolvConf.read(behindResolved).servers()
                : List.of();
        return upstream.isEmpty() ? List.of(server) : upstream;
    }

    private void refresh() {
        ResolvConf found = ofTheMachine ? ResolvConf.read(resolvConf) : ResolvConf.readForOthers(resolvConf);
        List<String> told = found.servers().stream()
                .flatMap(server -> pastResolved(server).stream())
                .distinct()
                .filter(server -> IpAddress.read(server).filter(own::equals).isEmpty())
                .toList();
        if (refreshed && told.equals(addresses)) {
            return;
        }
        addresses = told;
        List<Resolver> reached = new ArrayList<>();
        for (String address : told) {
            try {
                InetSocketAddress at = new InetSocketAddress(InetAddress.ofLiteral(address), PORT);
                SimpleResolver server =
                        at.getAddress().isLoopbackAddress() ? new LocalResolver(at) : new SimpleResolver(at);
                server.setTimeout(TIMEOUT);
                reached.add(server);
            } catch (IllegalArgumentException e) {
                LOG.warn("ignoring the DNS server {} in {}: {}", address, resolvConf, Failures.text(e));
            }
        }
        servers = List.copyOf(reached);
        if (servers.isEmpty()) {
            LOG.warn(
                    "cannot resolve names outside the cluster: {} has no DNS server that is reachable from here;"
                            + " set troupe.node.resolv-conf to another file",
                    resolvConf);
        } else {
            LOG.info("forwarding names outside the cluster to {}", told);
        }
    }
}
