package dev.troupe.workload.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.protocol.object.StoredObject;
import java.util.stream.Stream;

/**
 * What the rollout guard has decided about a workload's pod template (ADR 112). It is stored as a condition whose message is
 * the template's hash, so a new template waits from its first moment, also before the guard has seen it.
 */
public enum GuardedTemplate {
    ACCEPTED("True", "Accepted"),
    WAITING("Unknown", "Waiting"),
    FAILED("False", "Failed");

    public static final String CONDITION = "GuardedTemplate";

    /** The condition that tells people the guard's state. */
    public static final String REPORT = "Guarded";

    private final String status;
    private final String reason;

    GuardedTemplate(String status, String reason) {
        this.status = status;
        this.reason = reason;
    }

    public String status() {
        return status;
    }

    public String reason() {
        return reason;
    }

    /** Returns the state of a workload's template, which is {@link #ACCEPTED} if the workload has no guard. */
    public static GuardedTemplate of(StoredObject workload) {
        JsonNode condition = Conditions.find(workload.view(), CONDITION);
        if (condition.isMissingNode()) {
            return ACCEPTED;
        }
        boolean current = workload.view().at("/spec/template") instanceof ObjectNode template
                && Json.text(condition, "message").equals(Templates.hash(template, 0));
        return Stream.of(ACCEPTED, FAILED)
                .filter(each -> current && each.status.equals(Json.text(condition, "status")))
                .findFirst()
                .orElse(WAITING);
    }

    /** The generation to report as observed. Clients that wait for a rollout go on waiting while it is behind. */
    public static long observedGeneration(StoredObject workload) {
        return workload.metadata().generation() - (of(workload) == ACCEPTED ? 0 : 1);
    }
}
