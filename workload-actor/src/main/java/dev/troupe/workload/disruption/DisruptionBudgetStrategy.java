package dev.troupe.workload.disruption;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Timestamps;
import dev.troupe.engine.ResourceStrategy;
import dev.troupe.protocol.pod.Disruption;
import java.time.Instant;

/**
 * Strategy of PodDisruptionBudgets. The entity of a budget allows or refuses each eviction itself, one after the other,
 * so concurrent evictions never exceed the budget.
 */
public final class DisruptionBudgetStrategy implements ResourceStrategy {
    private static final String NEGATIVE = "pdb disruptions allowed is negative";
    private static final int MAX_DISRUPTED_PODS = 2000;

    @Override
    public void prepareCreate(ObjectNode budget, Instant now) {
        budget.putObject("status")
                .put("disruptionsAllowed", 0)
                .put("currentHealthy", 0)
                .put("desiredHealthy", 0)
                .put("expectedPods", 0);
    }

    @Override
    public boolean countsGenerations() {
        return true;
    }

    @Override
    public void applySubresource(ResourceKey key, String subresource, ObjectNode next, ObjectNode body, Instant now) {
        if (!subresource.equals(Disruption.SUBRESOURCE)) {
            throw ApiException.noSuchPath();
        }
        ObjectNode status = Json.child(next, "status");
        long allowed = status.path("disruptionsAllowed").asLong();
        if (status.path("observedGeneration").asLong()
                < next.path("metadata").path("generation").asLong()) {
            throw Disruption.busy(key.name());
        }
        if (allowed < 0) {
            throw Disruption.forbidden(key, NEGATIVE, NEGATIVE);
        }
        if (status.path("disruptedPods").size() > MAX_DISRUPTED_PODS) {
            throw Disruption.forbidden(
                    key,
                    "DisruptedPods map too big - too many evictions not confirmed by PDB controller",
                    "too many pending evictions not confirmed by PDB controller");
        }
        if (allowed == 0) {
            throw Disruption.refusal(reason(key.name(), status, Conditions.find(next, DisruptionConditions.ALLOWED)));
        }
        status.put("disruptionsAllowed", allowed - 1);
        if (allowed == 1) {
            DisruptionConditions.allowed(status, now);
        }
        Json.child(status, "disruptedPods").put(Json.text(body, Disruption.POD), Timestamps.format(now));
    }

    private static String reason(String name, JsonNode status, JsonNode condition) {
        String message = Json.text(condition, "message");
        String reason = Json.text(condition, "reason");
        boolean explained = Json.text(condition, "status").equals("False") && !message.isEmpty();
        long desired = status.path("desiredHealthy").asLong();
        long current = status.path("currentHealthy").asLong();
        String budget = "The disruption budget " + name;
        if (explained && reason.equals(DisruptionConditions.SYNC_FAILED)) {
            return budget + " does not allow evicting pods currently because it failed sync: " + message;
        }
        if (current <= desired) {
            return budget + " needs " + desired + " healthy pods and has " + current + " currently";
        }
        String refused = budget + " does not allow evicting pods currently";
        return explained ? refused + " (" + reason + "): " + message : refused;
    }
}
