package dev.troupe.workload.autoscaling.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.Timestamps;
import java.time.Instant;
import java.util.List;

/** Writes the status of a HorizontalPodAutoscaler. Starts as a copy of the present one. */
final class AutoscalerStatus {
    private static final String ABLE = "AbleToScale";
    private static final String ACTIVE = "ScalingActive";
    private static final String LIMITED = "ScalingLimited";
    private static final String SCALED_TO_ZERO = "ScaledToZero";

    private final ObjectNode status;
    private final Instant now;

    AutoscalerStatus(JsonNode status, Instant now) {
        this.status = status instanceof ObjectNode present ? present.deepCopy() : Json.object();
        this.now = now;
    }

    ObjectNode tree() {
        return status;
    }

    AutoscalerStatus able(boolean value, String reason, String message) {
        return condition(ABLE, value, reason, message);
    }

    AutoscalerStatus active(boolean value, String reason, String message) {
        return condition(ACTIVE, value, reason, message);
    }

    AutoscalerStatus limited(boolean value, String reason, String message) {
        return condition(LIMITED, value, reason, message);
    }

    static boolean saysScaledToZero(JsonNode status) {
        return Json.text(Conditions.in(status.path("conditions"), SCALED_TO_ZERO), "status")
                .equals("True");
    }

    AutoscalerStatus scaledToZero(boolean value) {
        return value
                ? condition(SCALED_TO_ZERO, true, "ScaledToZero", "the HPA controller scaled the workload to zero")
                : condition(
                        SCALED_TO_ZERO,
                        false,
                        "NotScaledToZero",
                        "the HPA controller did not scale the workload to zero");
    }

    AutoscalerStatus replicas(int current, int desired) {
        status.put("currentReplicas", current).put("desiredReplicas", desired);
        return this;
    }

    /** @param metrics one for each metric of the spec, or none */
    AutoscalerStatus metrics(List<ObjectNode> metrics) {
        if (metrics.isEmpty()) {
            status.remove("currentMetrics");
        } else {
            status.putArray("currentMetrics").addAll(metrics);
        }
        return this;
    }

    AutoscalerStatus scaled() {
        status.put("lastScaleTime", Timestamps.format(now));
        return this;
    }

    private AutoscalerStatus condition(String type, boolean value, String reason, String message) {
        Conditions.set(status, type, value, now).put("reason", reason).put("message", message);
        return this;
    }
}
