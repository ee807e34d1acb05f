package dev.troupe.placement;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.select.LabelSelector;
import dev.troupe.protocol.object.StoredObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** How many volumes of each CSI driver a node can have, and how much space the drivers have. For one thread. */
public final class DriverTable {
    /** The resources that it contains. */
    static final List<String> RESOURCES =
            List.of(Resources.CSI_DRIVERS, Resources.CSI_NODES, Resources.CSI_STORAGE_CAPACITIES);

    private final Map<String, Map<String, Integer>> maxVolumes = new HashMap<>();
    private final Set<String> reporting = new HashSet<>();
    private final Map<ResourceKey, Capacity> capacities = new HashMap<>();

    /** @param nodes the labels of the nodes that can reach this space */
    private record Capacity(String className, LabelSelector nodes, Quantity largest) {}

    void put(StoredObject object) {
        JsonNode tree = object.tree();
        switch (object.key().resource()) {
            case Resources.CSI_NODES -> {
                Map<String, Integer> limits = new HashMap<>();
                for (JsonNode driver : tree.at("/spec/drivers")) {
                    if (driver.at("/allocatable/count").isNumber()) {
                        limits.put(
                                Json.text(driver, "name"),
                                driver.at("/allocatable/count").asInt());
                    }
                }
                maxVolumes.put(object.key().name(), limits);
            }
            case Resources.CSI_DRIVERS -> {
                if (tree.at("/spec/storageCapacity").asBoolean()) {
                    reporting.add(object.key().name());
                } else {
                    reporting.remove(object.key().name());
                }
            }
            default -> {
                String largest = Json.text(tree, "maximumVolumeSize");
                Quantity size = Quantity.parseOrNull(largest.isEmpty() ? Json.text(tree, "capacity") : largest);
                capacities.put(
                        object.key(),
                        new Capacity(
                                Json.text(tree, "storageClassName"),
                                LabelSelector.of(tree.path("nodeTopology")),
                                size == null ? Quantity.ZERO : size));
            }
        }
    }

    void remove(ResourceKey key) {
        maxVolumes.remove(key.name());
        if (key.resource().equals(Resources.CSI_DRIVERS)) {
            reporting.remove(key.name());
        }
        capacities.remove(key);
    }

    /** The maximum number of a driver's volumes on a node. */
    public int maxVolumes(String node, String driver) {
        return maxVolumes.getOrDefault(node, Map.of()).getOrDefault(driver, Integer.MAX_VALUE);
    }

    /** Whether a driver can create a volume for this node, as far as it reports its space. */
    public boolean hasSpace(String driver, String className, Quantity size, Map<String, String> nodeLabels) {
        return !reporting.contains(driver)
                || capacities.values().stream()
                        .anyMatch(capacity -> capacity.className().equals(className)
                                && capacity.largest().compareTo(size) >= 0
                                && capacity.nodes().matches(nodeLabels));
    }
}
