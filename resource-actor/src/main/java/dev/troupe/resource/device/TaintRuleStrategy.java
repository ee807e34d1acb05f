package dev.troupe.resource.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Timestamps;
import dev.troupe.engine.ResourceStrategy;
import java.time.Instant;

/** DeviceTaintRules: {@code timeAdded}, from which tolerations count, is the time at which the taint got its effect. */
public final class TaintRuleStrategy implements ResourceStrategy {
    private static final String TIME = "timeAdded";

    @Override
    public boolean countsGenerations() {
        return true;
    }

    @Override
    public void prepareCreate(ObjectNode object, Instant now) {
        object.remove("status");
        recordSpecTimes(MissingNode.getInstance(), object, now);
    }

    @Override
    public void recordSpecTimes(JsonNode current, ObjectNode next, Instant now) {
        if (!(next.at("/spec/taint") instanceof ObjectNode taint)) {
            return;
        }
        JsonNode before = current.at("/spec/taint");
        boolean bringsOwnTime = taint.hasNonNull(TIME) && !taint.path(TIME).equals(before.path(TIME));
        if (!bringsOwnTime) {
            boolean keepsEffect =
                    before.hasNonNull(TIME) && taint.path("effect").equals(before.path("effect"));
            taint.put(TIME, keepsEffect ? Json.text(before, TIME) : Timestamps.format(now));
        }
    }
}
