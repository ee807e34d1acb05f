package dev.troupe.placement.device;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.quantity.Quantity;
import java.util.Map;

/** Names a counter that the devices of a pool share, such as the memory of a GPU for its partitions. */
record Counter(String set, String name) {
    /** Adds the amounts in a field {@code counters}. */
    static void read(String set, JsonNode counters, Map<Counter, Quantity> amounts) {
        for (Map.Entry<String, JsonNode> counter : counters.properties()) {
            amounts.merge(
                    new Counter(set, counter.getKey()),
                    Quantity.parse(counter.getValue().path("value").asText()),
                    Quantity::add);
        }
    }
}
