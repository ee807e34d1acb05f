package dev.troupe.placement.device;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A ResourceSlice.
 *
 * @param siblings how many slices its pool has in this generation
 * @param scope without meaning if each device has its own
 */
record Slice(
        PoolId pool,
        long generation,
        long siblings,
        NodeScope scope,
        List<OfferedDevice> devices,
        List<String> counterSets,
        Map<Counter, Quantity> counters) {

    static Slice of(StoredObject object) {
        JsonNode spec = object.view().path("spec");
        PoolId pool = new PoolId(Json.text(spec, "driver"), Json.text(spec.path("pool"), "name"));
        NodeScope scope = NodeScope.of(spec, object.header().nodeName());
        boolean perDevice = spec.path("perDeviceNodeSelection").asBoolean();
        List<OfferedDevice> devices = new ArrayList<>();
        for (JsonNode device : spec.path("devices")) {
            devices.add(new OfferedDevice(
                    pool, device, perDevice ? NodeScope.of(device, Json.text(device, "nodeName")) : scope));
        }
        List<String> sets = new ArrayList<>();
        Map<Counter, Quantity> counters = new HashMap<>();
        for (JsonNode set : spec.path("sharedCounters")) {
            sets.add(Json.text(set, "name"));
            Counter.read(sets.getLast(), set.path("counters"), counters);
        }
        return new Slice(
                pool,
                spec.path("pool").path("generation").asLong(),
                spec.path("pool").path("resourceSliceCount").asLong(),
                scope,
                devices,
                sets,
                counters);
    }
}
