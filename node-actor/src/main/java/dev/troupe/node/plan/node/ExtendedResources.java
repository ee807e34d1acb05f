package dev.troupe.node.plan.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.node.plan.config.Quantities;
import dev.troupe.node.port.PodAssignments;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;

/** The extended resources that the node itself reports. */
public final class ExtendedResources {
    private ExtendedResources() {}

    /**
     * Sets them in a desired status.
     *
     * @param current the status that the API has
     */
    public static void addTo(ObjectNode status, JsonNode current, Map<String, PodAssignments.Amount> amounts) {
        amounts.forEach((name, amount) -> {
            put(status, current, "capacity", name, amount.capacity());
            put(status, current, "allocatable", name, amount.allocatable());
        });
    }

    /** The API stores 1000 as {@code 1k}, which must not look like a change. */
    private static void put(ObjectNode status, JsonNode current, String list, String name, long count) {
        String before = current.path(list).path(name).asText("");
        boolean same = !before.isEmpty() && Quantities.whole(new Quantity(before)) == count;
        status.withObjectProperty(list).put(name, same ? before : Long.toString(count));
    }
}
