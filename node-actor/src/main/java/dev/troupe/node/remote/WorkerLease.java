package dev.troupe.node.remote;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.pki.client.RestClient;
import dev.troupe.pki.client.RestResponse;
import dev.troupe.protocol.node.GatewayPaths;
import dev.troupe.protocol.node.LocalNodeLease;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews a worker's lease through any control node that answers; the lease counts from the time of the request. It has
 * its own connections, so that the worker's other traffic cannot delay the renewal.
 */
public final class WorkerLease implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerLease.class);
    private static final int OK = 200;
    private static final int MOST_SLOWNESS = 4;

    private final String path;
    private final LocalNodeLease lease;
    private final ControlNodeAddresses servers;
    private final Supplier<SSLContext> tls;
    private final Duration timeout;
    private final LongConsumer renewed;
    private final Map<String, RestClient> connections = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("troupe-lease").factory());
    private int preferred;
    private boolean refused;

    /** Multiplies the timeout while no control node answers in time: a busy one may need longer for a new connection. */
    private int slowness = 1;

    private WorkerLease(
            String node,
            LocalNodeLease lease,
            ControlNodeAddresses servers,
            Supplier<SSLContext> tls,
            Duration timeout,
            LongConsumer renewed) {
        this.path = GatewayPaths.of(node, GatewayPaths.LEASE);
        this.lease = lease;
        this.servers = servers;
        this.tls = tls;
        this.timeout = timeout;
        this.renewed = renewed;
        this.preferred = node.hashCode();
    }

    /**
     * Starts to renew the lease, until it is closed.
     *
     * @param tls presents this node's certificate; returns another context when that is renewed
     * @param interval between two renewals
     * @param timeout of a request to one control node
     * @param renewed receives the remaining time of the lease in nanoseconds at each renewal
     */
    public static WorkerLease keep(
            String node,
            LocalNodeLease lease,
            ControlNodeAddresses servers,
            Supplier<SSLContext> tls,
            Duration interval,
            Duration timeout,
            LongConsumer renewed) {
        WorkerLease kept = new WorkerLease(node, lease, servers, tls, timeout, renewed);
        kept.timer.scheduleWithFixedDelay(kept::renewSafely, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
        return kept;
    }

    private void renewSafely() {
        try {
            renew();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.warn("cannot renew this node's lease", e);
        }
    }

    private void renew() throws InterruptedException {
        List<String> all = servers.all();
        List<String> failures = new ArrayList<>();
        boolean timedOut = false;
        for (int attempt = 0; attempt < all.size(); attempt++) {
            String address = all.get(Math.floorMod(preferred, all.size()));
            long askedAt = lease.now();
            try {
                RestResponse response = ask(address, "POST");
                if (response.status() == OK) {
                    granted(askedAt, Json.read(response.bytes()));
                    return;
                }
                failures.add(address + ": " + StatusErrors.of(response).text());
            } catch (ExecutionException | TimeoutException e) {
                drop(address);
                timedOut |= e instanceof TimeoutException || e.getCause() instanceof HttpTimeoutException;
                failures.add(address + ": " + (e.getCause() == null ? e : e.getCause()));
            }
            preferred++;
        }
        slowness = timedOut ? Math.min(2 * slowness, MOST_SLOWNESS) : 1;
        if (!refused) {
            LOG.info("no control node renews this node's lease: {}", failures);
        }
        refused = true;
    }

    private void granted(long askedAt, JsonNode answer) {
        lease.extendTo(askedAt
                + TimeUnit.MILLISECONDS.toNanos(answer.path("leaseMillis").asLong()));
        renewed.accept(lease.leftNanos());
        List<String> told = new ArrayList<>();
        answer.path("servers").forEach(server -> told.add(server.asText()));
        servers.learn(told);
        if (refused) {
            LOG.info("this node's lease is renewed again");
        }
        refused = false;
        slowness = 1;
    }

    private RestResponse ask(String address, String method)
            throws InterruptedException, ExecutionException, TimeoutException {
        Duration limit = timeout.multipliedBy(slowness);
        SSLContext current = tls.get();
        RestClient server = connections.get(address);
        if (server == null || !server.uses(current)) {
            drop(address);
            server = ControlNodeClients.create(address, current, limit);
            connections.put(address, server);
        }
        return server.request(method, path).timeout(limit).sendAsync().get(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Closes a connection that failed: a hanging one would hang again. */
    private void drop(String address) {
        RestClient server = connections.remove(address);
        if (server != null) {
            server.close();
        }
    }

    /** Reports that this node is about to stop, so that it gets a restart grace. The renewals go on. */
    public void announceStop() {
        timer.execute(this::reportStop);
    }

    private void reportStop() {
        try {
            List<String> all = servers.all();
            ask(all.get(Math.floorMod(preferred, all.size())), "DELETE");
        } catch (ExecutionException | TimeoutException e) {
            LOG.info("cannot report the stop of this node: {}", Failures.text(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends the renewals, and reports to the control nodes that this node stops in an orderly way. */
    @Override
    public void close() {
        timer.shutdown();
        try {
            timer.awaitTermination(timeout.toMillis() * 2, TimeUnit.MILLISECONDS);
            reportStop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            connections.values().forEach(RestClient::close);
        }
    }
}
