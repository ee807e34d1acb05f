package dev.troupe.api.quantity;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.PodLifecycle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Computes the total resources of a pod's containers. Init containers run one after another, so only the largest
 * counts. Sidecars continue to run, and are added to all containers that start after them.
 */
public final class PodAmounts {
    private static final ContainerSum<Map<String, Quantity>> SUM =
            new ContainerSum<>(Map.of(), each(Quantity::add), each(PodAmounts::larger));

    private PodAmounts() {}

    /**
     * Adds up the requests or limits of the containers. Invalid quantities count as zero.
     *
     * @param spec the pod's spec
     * @param side {@code requests} or {@code limits}
     */
    public static Map<String, Quantity> sum(JsonNode spec, String side) {
        List<Map<String, Quantity>> containers = new ArrayList<>();
        for (JsonNode container : spec.path("containers")) {
            containers.add(amounts(container, side));
        }
        List<ContainerSum.Init<Map<String, Quantity>>> inits = new ArrayList<>();
        for (JsonNode container : spec.path("initContainers")) {
            boolean sidecar =
                    PodLifecycle.isSidecar(container.path("restartPolicy").asText());
            inits.add(new ContainerSum.Init<>(sidecar, amounts(container, side)));
        }
        return sum(containers, inits);
    }

    /** Adds up the amounts of containers and init containers. */
    public static Map<String, Quantity> sum(
            List<Map<String, Quantity>> containers, List<ContainerSum.Init<Map<String, Quantity>>> inits) {
        return SUM.of(containers, inits);
    }

    private static Map<String, Quantity> amounts(JsonNode container, String side) {
        return parse(container.path("resources").path(side));
    }

    /** A new sorted map of the valid quantities in a list of resources. */
    public static Map<String, Quantity> parse(JsonNode list) {
        Map<String, Quantity> amounts = new TreeMap<>();
        for (Map.Entry<String, JsonNode> entry : list.properties()) {
            Quantity amount = Quantity.parseOrNull(entry.getValue().asText());
            if (amount != null) {
                amounts.put(entry.getKey(), amount);
            }
        }
        return amounts;
    }

    private static BinaryOperator<Map<String, Quantity>> each(BinaryOperator<Quantity> operator) {
        return (one, other) -> {
            Map<String, Quantity> all = new TreeMap<>(one);
            other.forEach((resource, amount) -> all.merge(resource, amount, operator));
            return all;
        };
    }

    private static Quantity larger(Quantity one, Quantity other) {
        return one.compareTo(other) >= 0 ? one : other;
    }
}
