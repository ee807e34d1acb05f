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
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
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
    private static final long SECOND_NODE_MILLIS = 250;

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

    /** A control node's answer, or why there is none. */
    private record Attempt(
            int place,
            String address,
            long askedAt,
            @Nullable RestResponse response,
            @Nullable Throwable failure) {}

    /** Asks the next control node when the last one has failed, or has not answered soon. Until then this node looks silent. */
    private void renew() throws InterruptedException {
        List<String> all = servers.all();
        BlockingQueue<Attempt> ended = new LinkedBlockingQueue<>();
        List<String> failures = new ArrayList<>();
        boolean timedOut = false;
        for (int asked = 0; failures.size() < all.size(); ) {
            if (asked < all.size()) {
                int place = preferred + asked++;
                attempt(place, all.get(Math.floorMod(place, all.size()))).thenAccept(ended::add);
            }
            Attempt attempt = asked < all.size() ? ended.poll(SECOND_NODE_MILLIS, TimeUnit.MILLISECONDS) : ended.take();
            if (attempt == null) {
                continue;
            }
            RestResponse response = attempt.response();
            if (response != null && response.status() == OK) {
                preferred = attempt.place();
                granted(attempt.askedAt(), Json.read(response.bytes()));
                return;
            }
            Throwable why = response == null
                    ? Failures.cause(Objects.requireNonNull(attempt.failure()))
                    : StatusErrors.of(response);
            timedOut |= why instanceof TimeoutException || why instanceof HttpTimeoutException;
            failures.add(attempt.address() + ": " + Failures.text(why));
        }
        slowness = timedOut ? Math.min(2 * slowness, MOST_SLOWNESS) : 1;
        if (!refused) {
            LOG.info(
                    "no control node renews this node's lease: {}. If all have other addresses now, run troupe change-address --server HOST:PORT",
                    failures);
        }
        refused = true;
    }

    private CompletableFuture<Attempt> attempt(int place, String address) {
        long askedAt = lease.now();
        return ask(address, "POST")
                .handle((response, failure) -> new Attempt(place, address, askedAt, response, failure));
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

    /** Closes a connection that fails: a hanging one would hang again. */
    private CompletableFuture<RestResponse> ask(String address, String method) {
        Duration limit = timeout.multipliedBy(slowness);
        RestClient server = connection(address, limit);
        return server.request(method, path + "?atLeast=" + servers.eraStart())
                .timeout(limit)
                .sendAsync()
                .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((_, failure) -> {
                    if (failure != null && connections.remove(address, server)) {
                        server.close();
                    }
                });
    }

    private RestClient connection(String address, Duration limit) {
        SSLContext current = tls.get();
        RestClient known = connections.get(address);
        if (known != null && known.uses(current)) {
            return known;
        }
        if (known != null) {
            known.close();
        }
        RestClient next = ControlNodeClients.create(address, current, limit);
        connections.put(address, next);
        return next;
    }

    /** Reports that this node is about to stop, so that it gets a restart grace. The renewals go on. */
    public void announceStop() {
        timer.execute(this::reportStop);
    }

    private void reportStop() {
        try {
            List<String> all = servers.all();
            ask(all.get(Math.floorMod(preferred, all.size())), "DELETE").get();
        } catch (ExecutionException e) {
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
