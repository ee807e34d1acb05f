package dev.troupe.workload.disruption;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Timestamps;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.object.StoredObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The status of a PodDisruptionBudget for the pods that it selects.
 *
 * @param status the new status; equal to the old one if nothing has changed
 * @param recheck when a pod that was not deleted in time counts as healthy again; null for never
 * @param unmanaged whether the scale of the pods' owners matters, and some pods have none
 */
record BudgetStatus(ObjectNode status, @Nullable Instant recheck, boolean unmanaged) {

    /** How long an evicted pod counts as disrupted before its deletion is seen. */
    private static final Duration DELETION_TIMEOUT = Duration.ofMinutes(2);

    /** The number of pods that the owners of these pods want together. */
    interface Scale {
        /** @throws IllegalStateException if an owner is missing or has no scale */
        Expected of(List<StoredObject> pods);
    }

    /**
     * @param pods the desired number of pods
     * @param unmanaged whether some pods have no controller
     */
    record Expected(int pods, boolean unmanaged) {}

    private record Wanted(int expected, int healthy, boolean unmanaged) {}

    /**
     * Calculates the status.
     *
     * @param ready whether a pod is Ready
     * @throws IllegalStateException if the number of expected pods is unknown
     */
    static BudgetStatus of(
            JsonNode budget, List<StoredObject> pods, Predicate<StoredObject> ready, Scale scale, Instant now) {
        Wanted wanted = wanted(budget.path("spec"), pods, scale);
        ObjectNode disrupted = Json.object();
        Instant recheck = null;
        int healthy = 0;
        for (StoredObject pod : pods) {
            if (pod.header().terminating()) {
                continue;
            }
            String name = pod.key().name();
            Instant until = disruptedUntil(budget.at("/status/disruptedPods").path(name), pod);
            if (until != null && until.isAfter(now)) {
                disrupted.set(name, budget.at("/status/disruptedPods").path(name));
                recheck = recheck == null || until.isBefore(recheck) ? until : recheck;
            } else if (ready.test(pod)) {
                healthy++;
            }
        }
        int allowed = wanted.expected() <= 0 ? 0 : Math.max(0, healthy - wanted.healthy());
        ObjectNode status = budget.path("status") instanceof ObjectNode old ? old.deepCopy() : Json.object();
        status.put("observedGeneration", (int) ObjectMetaView.of(budget).generation());
        status.put("disruptionsAllowed", allowed);
        status.put("currentHealthy", healthy);
        status.put("desiredHealthy", wanted.healthy());
        status.put("expectedPods", wanted.expected());
        if (disrupted.isEmpty()) {
            status.remove("disruptedPods");
        } else {
            status.set("disruptedPods", disrupted);
        }
        DisruptionConditions.allowed(status, now);
        return new BudgetStatus(status, recheck, wanted.unmanaged());
    }

    /** The status of a budget whose number of expected pods is unknown: it allows no eviction. */
    static ObjectNode failed(JsonNode budget, String why, Instant now) {
        ObjectNode status = budget.path("status") instanceof ObjectNode old ? old.deepCopy() : Json.object();
        for (String count : List.of("currentHealthy", "desiredHealthy", "expectedPods")) {
            status.put(count, status.path(count).asInt());
        }
        status.put("disruptionsAllowed", 0);
        DisruptionConditions.failed(status, why, now);
        return status;
    }

    private static @Nullable Instant disruptedUntil(JsonNode time, StoredObject pod) {
        Instant disrupted = Timestamps.parse(time.asText(""));
        // A pod that was created later only has the name of the evicted one.
        return disrupted == null || pod.metadata().creationTimestamp().isAfter(disrupted)
                ? null
                : disrupted.plus(DELETION_TIMEOUT);
    }

    private static Wanted wanted(JsonNode spec, List<StoredObject> pods, Scale scale) {
        JsonNode unavailable = spec.path("maxUnavailable");
        JsonNode available = spec.path("minAvailable");
        if (unavailable.isValueNode() && !unavailable.isNull()) {
            Expected expected = scale.of(pods);
            int healthy = Math.max(0, expected.pods() - share(unavailable, expected.pods()));
            return new Wanted(expected.pods(), healthy, expected.unmanaged());
        }
        if (available.isTextual()) {
            Expected expected = scale.of(pods);
            return new Wanted(expected.pods(), share(available, expected.pods()), expected.unmanaged());
        }
        return available.isNumber() ? new Wanted(pods.size(), available.asInt(), false) : new Wanted(0, 0, false);
    }

    /** A number, or a percentage of {@code total}, rounded up. */
    private static int share(JsonNode value, int total) {
        if (value.isNumber()) {
            return value.asInt();
        }
        String text = value.asText();
        long percent = Long.parseLong(text.substring(0, text.length() - 1));
        return (int) Math.ceilDiv(percent * total, 100L);
    }
}
