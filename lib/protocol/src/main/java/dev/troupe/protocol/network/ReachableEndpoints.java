package dev.troupe.protocol.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Chooses a port's backends among the endpoints on machines that answer. */
public final class ReachableEndpoints {
    private ReachableEndpoints() {}

    /**
     * The backends without those on unreachable machines; all of them if no others are left, since a probe can be wrong.
     *
     * @param backends finds a port's backends in EndpointSlices
     */
    public static <B> List<B> choose(
            Collection<? extends JsonNode> slices,
            Set<PeerMachine> unreachable,
            Function<Collection<? extends JsonNode>, List<B>> backends) {
        if (unreachable.isEmpty()) {
            return backends.apply(slices);
        }
        List<B> reachable = backends.apply(
                slices.stream().map(slice -> without(slice, unreachable)).toList());
        return reachable.isEmpty() ? backends.apply(slices) : reachable;
    }

    private static JsonNode without(JsonNode slice, Set<PeerMachine> unreachable) {
        ObjectNode copy = Json.object();
        slice.properties().forEach(field -> copy.set(field.getKey(), field.getValue()));
        ArrayNode endpoints = copy.putArray("endpoints");
        for (JsonNode endpoint : slice.path("endpoints")) {
            if (unreachable.stream().noneMatch(machine -> isOn(endpoint, machine))) {
                endpoints.add(endpoint);
            }
        }
        return copy;
    }

    /** The endpoints of the API have no node's name, only its address. */
    private static boolean isOn(JsonNode endpoint, PeerMachine machine) {
        return Json.text(endpoint, "nodeName").equals(machine.node())
                || endpoint.path("addresses")
                        .path(0)
                        .asText()
                        .equals(machine.address().toString());
    }
}
