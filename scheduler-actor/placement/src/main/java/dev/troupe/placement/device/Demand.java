package dev.troupe.placement.device;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.List;

/**
 * What a claim without an allocation asks for.
 *
 * @param requests the alternatives of each request
 */
record Demand(DeviceClaim claim, List<List<DeviceRequest>> requests, List<Constraint> constraints) {
    /** @param distinct whether the devices must differ in the attribute, and not agree */
    record Constraint(List<String> requests, String attribute, boolean distinct) {
        boolean allows(DeviceRequest request, OfferedDevice device, List<Choice> earlier) {
            if (!request.isAmong(requests)) {
                return true;
            }
            JsonNode value = device.attribute(attribute);
            return !value.isMissingNode()
                    && earlier.stream()
                            .filter(other -> other.request().isAmong(requests))
                            .allMatch(
                                    other -> other.device().attribute(attribute).equals(value) != distinct);
        }
    }

    static Demand of(DeviceClaim claim) {
        List<Constraint> constraints = new ArrayList<>();
        for (JsonNode each : claim.wishes().path("constraints")) {
            boolean distinct = each.has("distinctAttribute");
            String attribute = distinct ? Json.text(each, "distinctAttribute") : Json.text(each, "matchAttribute");
            constraints.add(new Constraint(Json.texts(each.path("requests")), attribute, distinct));
        }
        return new Demand(
                claim,
                claim.wishes()
                        .path("requests")
                        .valueStream()
                        .map(DeviceRequest::alternatives)
                        .toList(),
                constraints);
    }
}
