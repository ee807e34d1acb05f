package dev.troupe.placement;

import dev.troupe.api.view.ResourceListView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongBinaryOperator;

/**
 * Amounts by resource name: CPU in millicores, others in their own unit (bytes, numbers). Used to parse objects; the
 * scheduling cycle itself uses {@link PodRequests} and arrays.
 */
final class ResourceAmounts {
    static final String CPU = "cpu";
    static final String MEMORY = "memory";
    static final String EPHEMERAL_STORAGE = "ephemeral-storage";
    static final String PODS = "pods";

    private final Map<String, Long> amounts = new HashMap<>();

    static ResourceAmounts of(ResourceListView quantities) {
        ResourceAmounts resources = new ResourceAmounts();
        quantities.forEach((name, quantity) ->
                resources.amounts.put(name, name.equals(CPU) ? quantity.milliValue() : quantity.value()));
        return resources;
    }

    long get(String name) {
        return amounts.getOrDefault(name, 0L);
    }

    boolean has(String name) {
        return amounts.containsKey(name);
    }

    void put(String name, long amount) {
        amounts.put(name, amount);
    }

    ResourceAmounts plus(ResourceAmounts other) {
        return combine(other, Math::addExact);
    }

    /** The larger amount of each resource. */
    ResourceAmounts max(ResourceAmounts other) {
        return combine(other, Math::max);
    }

    /** Replaces the amounts that {@code other} contains. */
    void override(ResourceAmounts other) {
        amounts.putAll(other.amounts);
    }

    /** Removes the amounts that {@code other} does not contain. */
    void retain(ResourceAmounts other) {
        amounts.keySet().retainAll(other.amounts.keySet());
    }

    private ResourceAmounts combine(ResourceAmounts other, LongBinaryOperator operator) {
        ResourceAmounts all = new ResourceAmounts();
        all.amounts.putAll(amounts);
        other.amounts.forEach((name, amount) -> all.amounts.merge(name, amount, operator::applyAsLong));
        return all;
    }

    /**
     * Names of resources other than CPU, memory, ephemeral storage and the number of pods: hugepages, extended
     * resources.
     */
    List<String> scalarNames() {
        return amounts.keySet().stream()
                .filter(name -> !name.equals(CPU)
                        && !name.equals(MEMORY)
                        && !name.equals(EPHEMERAL_STORAGE)
                        && !name.equals(PODS))
                .sorted()
                .toList();
    }
}
