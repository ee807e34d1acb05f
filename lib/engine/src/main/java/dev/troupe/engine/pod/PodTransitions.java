package dev.troupe.engine.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.journal.DomainEvent;
import java.util.ArrayList;
import java.util.List;

/** The domain events between two states of a pod. */
final class PodTransitions {
    private PodTransitions() {}

    static List<DomainEvent> between(JsonNode before, JsonNode after) {
        List<DomainEvent> facts = new ArrayList<>();
        String node = after.path("spec").path("nodeName").asText("");
        if (!node.equals(before.path("spec").path("nodeName").asText(""))) {
            facts.add(new DomainEvent.PodBound(node));
        }
        JsonNode oldStatus = before.path("status");
        JsonNode status = after.path("status");
        if (status.equals(oldStatus)) {
            return facts;
        }
        for (String list : List.of("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses")) {
            JsonNode oldContainers = index(oldStatus.path(list), "name");
            for (JsonNode container : status.path(list)) {
                containerFacts(oldContainers.path(Json.text(container, "name")), container, facts);
            }
        }
        String phase = status.path("phase").asText("");
        String oldPhase = oldStatus.path("phase").asText("");
        if (!phase.equals(oldPhase)) {
            facts.add(new DomainEvent.PodPhaseChanged(oldPhase, phase));
        }
        JsonNode oldConditions = index(oldStatus.path("conditions"), "type");
        for (JsonNode condition : status.path("conditions")) {
            JsonNode old = oldConditions.path(Json.text(condition, "type"));
            if (!old.path("status").equals(condition.path("status"))) {
                facts.add(new DomainEvent.ConditionChanged(
                        condition.path("type").asText(),
                        condition.path("status").asText(),
                        condition.path("reason").asText("")));
            }
        }
        return facts;
    }

    private static void containerFacts(JsonNode before, JsonNode after, List<DomainEvent> facts) {
        String name = after.path("name").asText();
        JsonNode running = after.path("state").path("running");
        if (running.isObject() && !running.equals(before.path("state").path("running"))) {
            facts.add(new DomainEvent.ContainerStarted(name));
        }
        JsonNode terminated = after.path("state").path("terminated");
        if (terminated.isObject() && !terminated.equals(before.path("state").path("terminated"))) {
            facts.add(new DomainEvent.ContainerExited(
                    name,
                    terminated.path("exitCode").asInt(),
                    terminated.path("reason").asText("")));
        }
    }

    /** The first element for each value of a field. */
    private static JsonNode index(JsonNode list, String field) {
        ObjectNode index = Json.object();
        list.forEach(entry -> index.putIfAbsent(Json.text(entry, field), entry));
        return index;
    }
}
