package dev.troupe.apicommands.chaos;

import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;

import dev.troupe.api.Json;
import dev.troupe.apicommands.chaos.load.Connection;
import dev.troupe.apicommands.chaos.load.Connection.Reply;
import dev.troupe.pki.client.RestRequest;
import dev.troupe.protocol.node.NodeChaosState;
import dev.troupe.protocol.node.NodeFault;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Asks nodes on machines for damage, and waits until it has ended by itself.
 *
 * @param addresses of all nodes, by their names
 * @param namespace of the run's clients
 */
record MachineHosts(ClusterUnderChaos cluster, Map<String, String> addresses, String namespace)
        implements ChaosTarget.Hosts {
    /** For a node to answer again after its fault; a crashed one must start. */
    private static final Duration RETURN_TIMEOUT = Duration.ofMinutes(3);

    static String path(String node) {
        return "/api/v1/nodes/" + node + "/proxy" + NodeFault.PATH;
    }

    @Override
    public Runnable inflict(ScheduledFault fault) throws InterruptedException {
        NodeFault.Kind kind = MachineRules.kind(fault.action()).orElseThrow();
        List<String> peers = addresses.keySet().stream()
                .filter(other -> kind == NodeFault.Kind.CUT_LINKS && !other.equals(fault.node()))
                .filter(other -> fault.details().from().isEmpty()
                        || fault.details().from().contains(other))
                .map(addresses::get)
                .toList();
        Optional<String> doubt =
                ask(fault.node(), new NodeFault(kind, fault.lasts().toMillis(), peers));
        Instant end = Instant.now().plus(NodeFault.DELAY).plus(fault.lasts());
        if (doubt.isPresent()) {
            awaitEnd(fault.node(), end); // it may have begun, and counts for the limits
            throw new IllegalStateException(doubt.get());
        }
        TimeUnit.MILLISECONDS.sleep(NodeFault.DELAY.toMillis());
        return () -> awaitEnd(fault.node(), end);
    }

    /**
     * Sends the request once, to a server that has just reached the node.
     *
     * @return why it is not known whether the node has accepted it; empty if it has
     * @throws IllegalStateException if it has not
     */
    private Optional<String> ask(String node, NodeFault fault) throws InterruptedException {
        try (Connection connection = cluster.connect()) {
            connection.read(path(node));
            Optional<Reply> reply = connection.send(
                    "POST", path(node), RestRequest.JSON, Json.toTree(fault).toString());
            if (reply.isEmpty() || reply.get().code() > HTTP_INTERNAL_ERROR) {
                return Optional.of(node + " has not confirmed it"
                        + reply.map(answer -> ": " + answer.message()).orElse(""));
            }
            if (!reply.get().isDone()) {
                throw new IllegalStateException(
                        node + " refuses it: " + reply.get().message());
            }
            return Optional.empty();
        }
    }

    private void awaitEnd(String node, Instant end) {
        try (Connection connection = cluster.connect()) {
            while (Instant.now().isBefore(end.plus(RETURN_TIMEOUT))) {
                Optional<NodeChaosState> state = connection
                        .send("GET", path(node))
                        .filter(Reply::isDone)
                        .map(reply -> Json.as(reply.json(), NodeChaosState.class));
                if (state.isPresent() && !state.get().broken()) {
                    if (!state.get().failure().isEmpty()) {
                        throw new IllegalStateException(
                                node + " says: " + state.get().failure());
                    }
                    return;
                }
                connection.next(); // this server may be the one that is cut off
                Connection.pause();
            }
            throw new IllegalStateException(
                    node + " does not answer " + RETURN_TIMEOUT.toMinutes() + " minutes after its end");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted; the fault of " + node + " ends by itself", e);
        }
    }

    @Override
    public Runnable breakPod(String node, NodeFault fault) throws InterruptedException {
        ask(node, fault).ifPresent(doubt -> {
            throw new IllegalStateException(doubt);
        });
        // The node ends the damage by its own clock.
        CompletableFuture<Void> end = CompletableFuture.runAsync(
                () -> {}, CompletableFuture.delayedExecutor(fault.millis(), TimeUnit.MILLISECONDS));
        return end::join;
    }

    @Override
    public boolean isDamageTimed() {
        return true;
    }

    @Override
    public void finish() throws InterruptedException {
        try (Connection connection = cluster.connect()) {
            NodeDrain.uncordonAll(connection, namespace);
            connection.delete("/api/v1/namespaces/" + namespace);
        }
    }

    /** No process is left to repair anything. */
    @Override
    public void close() {}
}
