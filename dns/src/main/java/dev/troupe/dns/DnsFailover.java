package dev.troupe.dns;

import dev.troupe.api.Failures;
import dev.troupe.api.IpAddress;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.network.PeerMachine;
import dev.troupe.protocol.time.BackOff;
import dev.troupe.service.plan.DnsFailoverScript;
import dev.troupe.service.port.PacketFilter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets other nodes answer this node's DNS queries while this JVM does not: keeps the table of {@link DnsFailoverScript}
 * and sends its heartbeats. The table of an earlier run stays until the other nodes are known.
 */
public final class DnsFailover implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DnsFailover.class);
    private static final FailureLog FAILURES = new FailureLog(LOG, "dns");
    private static final long HEARTBEAT_MILLIS = 250;
    private static final int HEARTBEAT_BYTES = 1;
    private static final int FAREWELL_BYTES = 0;

    /** A new node is known some seconds before the route to it exists. */
    private static final int BEATS_WITHOUT_ROUTE = 40;

    private final Map<IpAddress, Integer> failedBeats = new HashMap<>();
    private final DnsFailoverScript script;
    private final PacketFilter ruleset;
    private final BooleanSupplier serving;
    private final Executor blocking;
    private final DatagramChannel channel;

    /** Its own thread: behind the work of a busy node, heartbeats would come too late. */
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("dns-heartbeat").factory());

    private volatile List<IpAddress> neighbours = List.of();
    private @Nullable List<IpAddress> applied;

    private DnsFailover(DnsFailoverScript script, PacketFilter ruleset, BooleanSupplier serving, Executor blocking)
            throws IOException {
        this.script = script;
        this.ruleset = ruleset;
        this.serving = serving;
        this.blocking = blocking;
        this.channel = DatagramChannel.open(
                script.dnsAddress().isV4() ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6);
        // Datagrams for a machine that is off wait for its hardware address, and must not hold up the others.
        channel.configureBlocking(false);
    }

    /**
     * Starts the heartbeats.
     *
     * @param serving whether this node's server can answer all queries
     * @param blocking runs tasks that block briefly
     */
    public static DnsFailover start(
            DnsFailoverScript script, PacketFilter ruleset, BooleanSupplier serving, Executor blocking)
            throws IOException {
        DnsFailover failover = new DnsFailover(script, ruleset, serving, blocking);
        failover.timer.scheduleWithFixedDelay(failover::beat, 0, HEARTBEAT_MILLIS, TimeUnit.MILLISECONDS);
        return failover;
    }

    /** Sets the other nodes of the cluster. Does not block. */
    public void use(Collection<PeerMachine> others) {
        neighbours = script.neighbours(others);
        blocking.execute(() -> apply(1));
    }

    private synchronized void apply(int attempt) {
        List<IpAddress> wanted = neighbours;
        if (wanted.equals(applied) || timer.isShutdown()) {
            return;
        }
        try {
            write(wanted);
            applied = wanted;
        } catch (IOException e) {
            LOG.warn("cannot let other nodes answer DNS queries during a restart, retrying: {}", Failures.text(e));
            CompletableFuture.delayedExecutor(BackOff.HOST.after(attempt).toMillis(), TimeUnit.MILLISECONDS, blocking)
                    .execute(() -> apply(attempt + 1));
        }
    }

    private void write(List<IpAddress> wanted) throws IOException {
        try {
            ruleset.apply(script.full(wanted, true));
        } catch (IOException e) {
            ruleset.apply(script.full(wanted, false));
            LOG.warn(
                    "some DNS queries will fail while this JVM restarts, because the kernel refuses rules for sockets or"
                            + " zones: {}",
                    Failures.text(e));
        }
    }

    private void beat() {
        if (serving.getAsBoolean()) {
            sendToAll(HEARTBEAT_BYTES);
        }
    }

    private void sendToAll(int bytes) {
        List<IpAddress> others = neighbours;
        if (!others.isEmpty()) {
            send(script.dnsAddress(), bytes);
            others.forEach(neighbour -> send(neighbour, bytes));
        }
    }

    private void send(IpAddress to, int bytes) {
        try {
            channel.send(
                    ByteBuffer.allocate(bytes),
                    new InetSocketAddress(to.toInetAddress(), DnsFailoverScript.HEARTBEAT_PORT));
            failedBeats.remove(to);
        } catch (IOException e) {
            if (failedBeats.merge(to, 1, Integer::sum) > BEATS_WITHOUT_ROUTE) {
                FAILURES.warn("send a heartbeat to", to, e);
            } else {
                LOG.debug("cannot send a heartbeat to {} yet: {}", to, Failures.text(e));
            }
        }
    }

    /** Hands further queries over to the neighbours, while this node's server can still answer those that it has. */
    @Override
    public void close() {
        timer.close();
        sendToAll(FAREWELL_BYTES);
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("cannot close the socket of DNS heartbeats: {}", Failures.text(e));
        }
    }
}
