package dev.troupe.service;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.protocol.network.EndpointDrain;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The pods to which this node's table forwards connections. Other nodes learn of a change at about the same time; a
 * short extra wait covers their delay.
 */
public final class EndpointDrainTracker implements EndpointDrain {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final Duration OTHER_NODES = Duration.ofMillis(100);
    private static final Executor LATER =
            CompletableFuture.delayedExecutor(OTHER_NODES.toMillis(), TimeUnit.MILLISECONDS);

    private final Map<String, List<JsonNode>> services = new HashMap<>();

    /** How many endpoints lead to each pod. */
    private final Map<String, Integer> pods = new HashMap<>();

    private final Map<String, List<CompletableFuture<Void>>> waiting = new HashMap<>();

    /**
     * The table now forwards a Service's connections to the ready pods of these slices.
     *
     * @param slices the Service's EndpointSlices; one that is the same tree as last time is not read again
     */
    synchronized void applied(String service, List<JsonNode> slices) {
        Set<JsonNode> gone = Collections.newSetFromMap(new IdentityHashMap<>());
        gone.addAll(services.getOrDefault(service, List.of()));
        for (JsonNode slice : slices) {
            if (!gone.remove(slice)) {
                readyPods(slice).forEach(uid -> pods.merge(uid, 1, Integer::sum));
            }
        }
        gone.forEach(slice -> readyPods(slice).forEach(this::release));
        if (slices.isEmpty()) {
            services.remove(service);
        } else {
            services.put(service, slices);
        }
    }

    private void release(String uid) {
        if (pods.computeIfPresent(uid, (pod, count) -> count == 1 ? null : count - 1) == null
                && waiting.containsKey(uid)) {
            waiting.remove(uid).forEach(waiter -> waiter.complete(null));
        }
    }

    private static List<String> readyPods(JsonNode slice) {
        List<String> uids = new ArrayList<>();
        for (JsonNode endpoint : slice.path("endpoints")) {
            String uid = endpoint.path("targetRef").path("uid").asText();
            JsonNode conditions = endpoint.path("conditions");
            boolean ending = conditions.path("terminating").asBoolean();
            if (!uid.isEmpty() && !ending && conditions.path("ready").asBoolean(true)) {
                uids.add(uid);
            }
        }
        return uids;
    }

    @Override
    public synchronized CompletionStage<Void> left(String uid) {
        if (!pods.containsKey(uid)) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> gone = new CompletableFuture<>();
        waiting.computeIfAbsent(uid, pod -> new ArrayList<>()).add(gone);
        return gone.thenRunAsync(() -> {}, LATER)
                .completeOnTimeout(null, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((done, failure) -> forget(uid, gone));
    }

    private synchronized void forget(String uid, CompletableFuture<Void> waiter) {
        waiting.computeIfPresent(
                uid, (pod, all) -> all.removeIf(other -> other == waiter) && all.isEmpty() ? null : all);
    }
}
