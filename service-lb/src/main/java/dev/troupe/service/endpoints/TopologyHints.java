package dev.troupe.service.endpoints;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.service.plan.Place;
import java.util.List;
import java.util.function.UnaryOperator;

/** Writes the zones of endpoints, and the hints for a Service's {@code trafficDistribution}. */
final class TopologyHints {
    private TopologyHints() {}

    /**
     * @param slices of a Service with a selector; they are changed
     * @param zoneOfNode empty for a node without a zone
     */
    static void add(JsonNode service, List<ObjectNode> slices, UnaryOperator<String> zoneOfNode) {
        String distribution = Json.text(service.path("spec"), "trafficDistribution");
        for (ObjectNode slice : slices) {
            for (JsonNode endpoint : slice.path("endpoints")) {
                String node = Json.text(endpoint, "nodeName");
                if (!node.isEmpty()) {
                    add((ObjectNode) endpoint, new Place(node, zoneOfNode.apply(node)), distribution);
                }
            }
        }
    }

    private static void add(ObjectNode endpoint, Place place, String distribution) {
        boolean hinted =
                !distribution.isEmpty() && endpoint.at("/conditions/ready").asBoolean();
        if (!place.zone().isEmpty()) {
            endpoint.put("zone", place.zone());
            if (hinted) {
                hint(endpoint, "forZones", place.zone());
            }
        }
        if (hinted && distribution.equals("PreferSameNode")) {
            hint(endpoint, "forNodes", place.node());
        }
    }

    private static void hint(ObjectNode endpoint, String kind, String name) {
        Json.child(endpoint, "hints").putArray(kind).addObject().put("name", name);
    }
}
