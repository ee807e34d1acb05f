package dev.troupe.placement.device;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import java.time.Duration;
import java.time.Instant;

/** Whether a pod may be bound, judged by a claim as the feed shows it after the scheduler's write. */
public sealed interface ClaimReadiness {
    /** How long a driver may take to attach a device; kube-scheduler's default. */
    Duration BINDING_TIMEOUT = Duration.ofMinutes(10);

    /** The claim does not keep the pod back. */
    record Ready() implements ClaimReadiness {}

    /** A driver has yet to report a binding condition. */
    record Waiting() implements ClaimReadiness {}

    /** The claim was changed by somebody else; the pod needs a new attempt. */
    record Lost(String why) implements ClaimReadiness {}

    /** The allocation must be given back. */
    record Unusable(String why) implements ClaimReadiness {}

    /** Returns the readiness that follows from the binding conditions of the claim's devices. */
    static ClaimReadiness ofConditions(DeviceClaim claim, Instant now) {
        boolean waiting = false;
        for (JsonNode result : claim.allocation().path("devices").path("results")) {
            JsonNode conditions = conditions(claim, result);
            for (String type : Json.texts(result.path("bindingFailureConditions"))) {
                JsonNode failure = Conditions.in(conditions, type);
                if (Json.text(failure, "status").equals("True")) {
                    return new Unusable("device binding failed: claim=%s, reason=%s, message=\"%s\""
                            .formatted(
                                    claim.key().name(), Json.text(failure, "reason"), Json.text(failure, "message")));
                }
            }
            for (String type : Json.texts(result.path("bindingConditions"))) {
                waiting |= !Json.text(Conditions.in(conditions, type), "status").equals("True");
            }
        }
        if (!waiting) {
            return new Ready();
        }
        String since = Json.text(claim.allocation(), "allocationTimestamp");
        return !since.isEmpty() && Instant.parse(since).plus(BINDING_TIMEOUT).isBefore(now)
                ? new Unusable("device binding timeout: claim=" + claim.key().name())
                : new Waiting();
    }

    private static JsonNode conditions(DeviceClaim claim, JsonNode result) {
        for (JsonNode device : claim.object().view().path("status").path("devices")) {
            String share = Json.text(device, "shareID");
            if (DeviceId.of(device).equals(DeviceId.of(result))
                    && (share.isEmpty() || share.equals(Json.text(result, "shareID")))) {
                return device.path("conditions");
            }
        }
        return Json.array();
    }
}
