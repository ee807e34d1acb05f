package dev.troupe.placement.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Timestamps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

/** Writes choices as a claim's {@code status.allocation}. */
final class AllocationResults {
    private AllocationResults() {}

    /** @param shareIds gives each use of a shared device its identity */
    static ObjectNode of(
            DeviceClaim claim,
            List<Choice> choices,
            String node,
            DeviceTable table,
            Instant now,
            Supplier<UUID> shareIds) {
        ObjectNode allocation = Json.object().put("allocationTimestamp", Timestamps.format(now));
        ObjectNode devices = allocation.putObject("devices");
        if (!choices.isEmpty()) {
            ArrayNode results = devices.putArray("results");
            choices.forEach(choice -> result(choice, results.addObject(), shareIds));
        }
        setUnlessEmpty(devices, "config", config(claim, choices, table));
        ObjectNode term = term(choices, node);
        if (!term.isEmpty()) {
            allocation.putObject("nodeSelector").putArray("nodeSelectorTerms").add(term);
        }
        return allocation;
    }

    private static void result(Choice choice, ObjectNode result, Supplier<UUID> shareIds) {
        DeviceId id = choice.device().id();
        result.put("request", choice.request().name())
                .put("driver", id.pool().driver())
                .put("pool", id.pool().name())
                .put("device", id.name());
        if (choice.request().admin()) {
            result.put("adminAccess", true);
        }
        if (choice.grant().shared()) {
            result.put("shareID", shareIds.get().toString());
            choice.grant()
                    .consumed()
                    .forEach((name, amount) ->
                            Json.child(result, "consumedCapacity").put(name, amount.toString()));
        }
        setUnlessEmpty(result, "tolerations", choice.request().tree().path("tolerations"));
        setUnlessEmpty(result, "bindingConditions", choice.device().tree().path("bindingConditions"));
        setUnlessEmpty(
                result, "bindingFailureConditions", choice.device().tree().path("bindingFailureConditions"));
    }

    /** That of the classes first, because later entries override earlier ones. Alternatives that were not chosen have none. */
    private static ArrayNode config(DeviceClaim claim, List<Choice> choices, DeviceTable table) {
        Map<String, DeviceRequest> served = new LinkedHashMap<>();
        choices.forEach(choice -> served.put(choice.request().name(), choice.request()));
        Map<String, ArrayNode> requestsByClass = new LinkedHashMap<>();
        served.forEach((name, request) -> requestsByClass
                .computeIfAbsent(request.className(), missing -> Json.array())
                .add(name));
        ArrayNode config = Json.array();
        requestsByClass.forEach((name, requests) -> {
            for (JsonNode each : table.deviceClass(name).config()) {
                add(config, "FromClass", requests, each);
            }
        });
        for (JsonNode each : claim.wishes().path("config")) {
            List<String> names = Json.texts(each.path("requests"));
            if (names.isEmpty() || served.values().stream().anyMatch(request -> request.isAmong(names))) {
                add(config, "FromClaim", each.path("requests"), each);
            }
        }
        return config;
    }

    private static void add(ArrayNode config, String source, JsonNode requests, JsonNode given) {
        ObjectNode entry = config.addObject().put("source", source);
        setUnlessEmpty(entry, "requests", requests);
        setUnlessEmpty(entry, "opaque", given.path("opaque"));
    }

    /** The nodes that can use all of the devices; empty for all nodes. A device's selector has exactly one term. */
    private static ObjectNode term(List<Choice> choices, String node) {
        ObjectNode term = Json.object();
        List<JsonNode> expressions = new ArrayList<>();
        List<JsonNode> fields = new ArrayList<>();
        for (Choice choice : choices) {
            NodeScope scope = choice.device().scope();
            if (!scope.nodeName().isEmpty()
                    || scope.terms().size() > 1
                    || choice.device().tree().path("bindsToNode").asBoolean()) {
                term.putArray("matchFields")
                        .addObject()
                        .put("key", "metadata.name")
                        .put("operator", "In")
                        .putArray("values")
                        .add(node);
                return term;
            }
            JsonNode own = scope.selector().path("nodeSelectorTerms").path(0);
            own.path("matchExpressions").forEach(expressions::add);
            own.path("matchFields").forEach(fields::add);
        }
        setUnlessEmpty(
                term,
                "matchExpressions",
                Json.array().addAll(expressions.stream().distinct().toList()));
        setUnlessEmpty(
                term,
                "matchFields",
                Json.array().addAll(fields.stream().distinct().toList()));
        return term;
    }

    private static void setUnlessEmpty(ObjectNode parent, String field, JsonNode value) {
        if (!value.isEmpty()) {
            parent.set(field, value.deepCopy());
        }
    }
}
