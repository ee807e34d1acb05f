package dev.troupe.placement.device;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.select.Toleration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A request of a claim, or one alternative of a request.
 *
 * @param name {@code request}, or {@code request/alternative}
 * @param request the name of the request itself
 * @param preference higher for an earlier alternative; 0 for a request without alternatives
 * @param all whether it takes all matching devices of a node, and not {@code count}
 * @param tree as in the API
 */
record DeviceRequest(
        String name,
        String request,
        int preference,
        String className,
        boolean all,
        long count,
        boolean admin,
        List<String> selectors,
        List<Toleration> tolerations,
        Map<String, Quantity> capacities,
        JsonNode tree) {
    private static final int MAX_ALTERNATIVES = 8;

    /** The alternatives of an element of {@code spec.devices.requests}, the best first. */
    static List<DeviceRequest> alternatives(JsonNode request) {
        String name = Json.text(request, "name");
        if (request.has("exactly")) {
            return List.of(of(name, name, 0, request.path("exactly")));
        }
        List<DeviceRequest> all = new ArrayList<>();
        for (JsonNode each : request.path("firstAvailable")) {
            all.add(of(name + '/' + Json.text(each, "name"), name, MAX_ALTERNATIVES - all.size(), each));
        }
        return all;
    }

    private static DeviceRequest of(String name, String request, int preference, JsonNode tree) {
        return new DeviceRequest(
                name,
                request,
                preference,
                Json.text(tree, "deviceClassName"),
                Json.text(tree, "allocationMode").equals("All"),
                Math.max(1, tree.path("count").asLong()),
                tree.path("adminAccess").asBoolean(),
                expressions(tree.path("selectors")),
                Toleration.of(tree.path("tolerations")),
                Grant.quantities(tree.path("capacity").path("requests")),
                tree);
    }

    static List<String> expressions(JsonNode selectors) {
        return selectors
                .valueStream()
                .map(selector -> Json.text(selector.path("cel"), "expression"))
                .toList();
    }

    /** Whether a constraint or a configuration with this list of requests applies; an empty one names all. */
    boolean isAmong(List<String> names) {
        return names.isEmpty() || names.contains(name) || names.contains(request);
    }
}
