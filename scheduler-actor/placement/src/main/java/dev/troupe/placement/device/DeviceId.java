package dev.troupe.placement.device;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;

/** Names a device in the whole cluster. */
record DeviceId(PoolId pool, String name) {
    /** The device of a result in an allocation, or of an entry in a claim's {@code status.devices}. */
    static DeviceId of(JsonNode result) {
        return new DeviceId(
                new PoolId(Json.text(result, "driver"), Json.text(result, "pool")), Json.text(result, "device"));
    }
}
