package dev.troupe.node.remote;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.pki.client.RestResponse;
import dev.troupe.protocol.node.LocalNodeLease;
import dev.troupe.protocol.node.NodeLeaseService;
import dev.troupe.protocol.node.WorkerPaths;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews a worker's lease through any control node that answers; the lease counts from the time of the request. It has
 * its own connections, so that the worker's other traffic cannot delay the renewal. Each control node gets one request at
 * a time, and a late answer counts too. {@link LeasePace} has the times.
 */
public final class WorkerLease implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerLease.class);
    private static final int OK = 200;
    private static final long UNUSED_NANOS = Duration.ofSeconds(30).toNanos();

    private final String path;
    private final LocalNodeLease lease;
    private final ControlNodeAddresses servers;
    private final Supplier<SSLContext> tls;
    private final Duration timeout;
    private final LongConsumer renewed;
    private final LeasePace pace;
    private final Thread thread;
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private final Map<String, LeaseConnection> connections = new ConcurrentHashMap<>();
    private volatile int preferred;
    private volatile boolean closed;

    // Only the thread uses these.
    private final Set<String> awaited = new HashSet<>();
    private final Map<String, Long> lastAsked = new HashMap<>();
    private final Map<String, String> failures = new TreeMap<>();
    private long grantedAt;
    private long dueAt;
    private boolean refused;

    private sealed interface Event {}

    private record Request(int place, String address, long at, Duration slower) {}

    /** A control node's answer, or why there is none. */
    private record Ended(
            Request request,
            @Nullable RestResponse response,
            @Nullable Throwable failure) implements Event {}

    private record Stopping() implements Event {}

    private record Closed() implements Event {}

    private WorkerLease(
            String node,
            LocalNodeLease lease,
            ControlNodeAddresses servers,
            Supplier<SSLContext> tls,
            Duration interval,
            Duration timeout,
            LongConsumer renewed,
            Thread.Builder threads) {
        this.path = WorkerPaths.of(node, WorkerPaths.LEASE);
        this.lease = lease;
        this.servers = servers;
        this.tls = tls;
        this.timeout = timeout;
        this.renewed = renewed;
        this.pace = new LeasePace(interval, timeout, lease::isReliedOn, new Random());
        this.preferred = node.hashCode();
        this.grantedAt = lease.now();
        this.dueAt = grantedAt;
        this.thread = threads.name("troupe-lease").unstarted(this::run);
    }

    /**
     * Starts to renew the lease, until it is closed.
     *
     * @param tls presents this node's certificate; returns another context when that is renewed
     * @param interval between two renewals, unless the control nodes ask for a longer one
     * @param timeout the time limit of a request to one control node
     * @param renewed receives the remaining time of the lease in nanoseconds at each renewal
     * @param threads platform threads on a node with real pods: a virtual thread would wait for others that compute
     */
    public static WorkerLease keep(
            String node,
            LocalNodeLease lease,
            ControlNodeAddresses servers,
            Supplier<SSLContext> tls,
            Duration interval,
            Duration timeout,
            LongConsumer renewed,
            Thread.Builder threads) {
        WorkerLease renewals = new WorkerLease(node, lease, servers, tls, interval, timeout, renewed, threads);
        renewals.thread.start();
        return renewals;
    }

    private void run() {
        try {
            while (!closed) {
                renewSafely();
            }
            // A request that arrived after the report of the stop would undo it.
            long until = lease.now() + timeout.toNanos();
            while (!awaited.isEmpty() && until - lease.now() > 0) {
                if (events.poll(until - lease.now(), TimeUnit.NANOSECONDS) instanceof Ended ended) {
                    awaited.remove(ended.request().address());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void renewSafely() throws InterruptedException {
        try {
            if (!await(dueAt, null)) {
                renew();
            }
        } catch (RuntimeException e) {
            LOG.warn("cannot renew this node's lease", e);
            dueAt = lease.now() + pace.failed().toNanos();
        }
    }

    /** Asks the next control node when the last one has failed, or has not answered soon. Until then this node looks silent. */
    private void renew() throws InterruptedException {
        List<String> all = servers.all();
        int first = preferred;
        for (int i = 0; i < all.size() && !closed; i++) {
            String address = all.get(Math.floorMod(first + i, all.size()));
            if (!awaited.contains(address)) {
                Duration responseTimeout =
                        pace.beforeNextNode(connection(address).isConnected());
                ask(first + i, address);
                if (await(lease.now() + responseTimeout.toNanos(), address)) {
                    return;
                }
            }
        }
        dueAt = lease.now() + pace.failed().toNanos();
    }

    private void ask(int place, String address) {
        LeaseConnection connection = connection(address);
        Request request = new Request(place, address, lease.now(), pace.slower());
        String slower = request.slower().isZero()
                ? ""
                : "&" + NodeLeaseService.SLOWER + "=" + request.slower().toMillis();
        connection
                .send("POST", target() + slower, pace.limit(connection.isConnected(), connection.timeouts()))
                .whenComplete((response, failure) -> events.add(new Ended(request, response, failure)));
        awaited.add(address);
        lastAsked.put(address, request.at());
    }

    /**
     * Handles events until a time, or until a request to an address has failed. Returns true as soon as the lease is
     * renewed or closed.
     */
    private boolean await(long until, @Nullable String address) throws InterruptedException {
        while (!closed) {
            switch (events.poll(until - lease.now(), TimeUnit.NANOSECONDS)) {
                case null -> {
                    return false;
                }
                case Ended ended -> {
                    boolean granted = ended(ended);
                    if (granted || ended.request().address().equals(address)) {
                        return granted;
                    }
                }
                case Stopping _ -> reportStop();
                case Closed _ -> {}
            }
        }
        return true;
    }

    /** Returns whether it has renewed the lease. */
    private boolean ended(Ended ended) {
        Request request = ended.request();
        RestResponse response = ended.response();
        awaited.remove(request.address());
        if (request.at() - grantedAt < 0) {
            return false; // a later request has been granted
        }
        if (response != null && response.status() == OK) {
            granted(request, Json.read(response.bytes()));
            return true;
        }
        Throwable why =
                response == null ? Failures.cause(Objects.requireNonNull(ended.failure())) : StatusErrors.of(response);
        failures.put(request.address(), Failures.text(why));
        if (!refused && failures.keySet().containsAll(servers.all())) {
            refused = true;
            LOG.info(
                    "no control node renews this node's lease: {}. If all have other addresses now, run troupe change-address --server HOST:PORT",
                    failures.entrySet().stream()
                            .map(each -> each.getKey() + ": " + each.getValue())
                            .toList());
        }
        return false;
    }

    private void granted(Request request, JsonNode answer) {
        Duration lasting = Duration.ofMillis(answer.path("leaseMillis").asLong());
        lease.extendTo(request.at() + lasting.toNanos());
        renewed.accept(lease.leftNanos());
        preferred = request.place();
        grantedAt = request.at();
        long now = lease.now();
        Duration offered =
                Duration.ofMillis(answer.path(NodeLeaseService.SLOWER).asLong());
        Duration took = Duration.ofNanos(now - request.at());
        dueAt = now + pace.granted(lasting, request.slower(), offered, took).toNanos();
        List<String> told = new ArrayList<>();
        answer.path("servers").forEach(server -> told.add(server.asText()));
        servers.learn(told);
        if (refused) {
            LOG.info("this node's lease is renewed again");
        }
        refused = false;
        failures.clear();
        closeUnused(now);
    }

    /** Each open client has a thread. */
    private void closeUnused(long now) {
        lastAsked.entrySet().removeIf(asked -> {
            boolean unused = now - asked.getValue() > UNUSED_NANOS && !awaited.contains(asked.getKey());
            if (unused) {
                connection(asked.getKey()).close();
            }
            return unused;
        });
    }

    private LeaseConnection connection(String address) {
        return connections.computeIfAbsent(address, _ -> new LeaseConnection(address, tls, thread.isVirtual()));
    }

    private String target() {
        return path + "?atLeast=" + servers.eraStart() + servers.journalParameter();
    }

    /** Reports that this node is about to stop, so that it gets a restart grace. The renewals go on. */
    public void announceStop() {
        events.add(new Stopping());
    }

    private CompletableFuture<?> reportStop() {
        List<String> all = servers.all();
        return connection(all.get(Math.floorMod(preferred, all.size())))
                .send("DELETE", target(), timeout.multipliedBy(2))
                .exceptionally(failure -> {
                    LOG.info("cannot report the stop of this node: {}", Failures.text(failure));
                    return null;
                });
    }

    /** Ends the renewals, and reports to the control nodes that this node stops in an orderly way. */
    @Override
    public void close() {
        closed = true;
        events.add(new Closed());
        try {
            thread.join(timeout.multipliedBy(3));
            reportStop().join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            connections.values().forEach(LeaseConnection::close);
        }
    }
}
