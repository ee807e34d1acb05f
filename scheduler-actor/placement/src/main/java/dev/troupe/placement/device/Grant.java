package dev.troupe.placement.device;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.quantity.Quantity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What an allocation takes of one device. Admin access takes nothing, and has no grant.
 *
 * @param shared whether others may have the device too
 * @param consumed by the name of a capacity; empty unless it is shared
 */
record Grant(DeviceId device, boolean shared, Map<String, Quantity> consumed) {
    /** The grants of a claim's {@code status.allocation}. */
    static List<Grant> in(JsonNode allocation) {
        List<Grant> grants = new ArrayList<>();
        for (JsonNode result : allocation.path("devices").path("results")) {
            if (!result.path("adminAccess").asBoolean()) {
                grants.add(new Grant(
                        DeviceId.of(result), result.has("shareID"), quantities(result.path("consumedCapacity"))));
            }
        }
        return grants;
    }

    static Map<String, Quantity> quantities(JsonNode byName) {
        Map<String, Quantity> amounts = new HashMap<>();
        byName.properties()
                .forEach(entry -> amounts.put(
                        entry.getKey(), Quantity.parse(entry.getValue().asText())));
        return Map.copyOf(amounts);
    }
}
