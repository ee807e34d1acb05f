package dev.troupe.placement;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.select.LabelSelector;
import dev.troupe.protocol.object.StoredObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** How many volumes of each CSI driver a node can have, and how much space the drivers have. For one thread. */
public final class DriverTable {
    /** The resources that it contains. */
    static final List<String> RESOURCES =
            List.of(Resources.CSI_DRIVERS, Resources.CSI_NODES, Resources.CSI_STORAGE_CAPACITIES);

    /** By node and driver. A driver that is installed without a limit has {@link Integer#MAX_VALUE}. */
    private final Map<String, Map<String, Integer>> maxVolumes = new HashMap<>();

    private final Map<String, Driver> drivers = new HashMap<>();
    private final Map<ResourceKey, Capacity> capacities = new HashMap<>();

    /** @param mustBeInstalled whether its pods avoid nodes that lack it */
    private record Driver(boolean reportsSpace, boolean mustBeInstalled) {
        static final Driver UNKNOWN = new Driver(false, false);
    }

    /** @param nodes the labels of the nodes that can reach this space */
    private record Capacity(String className, LabelSelector nodes, Quantity largest, Quantity free) {}

    void put(StoredObject object) {
        JsonNode tree = object.tree();
        switch (object.key().resource()) {
            case Resources.CSI_NODES -> {
                Map<String, Integer> limits = new HashMap<>();
                for (JsonNode driver : tree.at("/spec/drivers")) {
                    limits.put(
                            Json.text(driver, "name"),
                            driver.at("/allocatable/count").asInt(Integer.MAX_VALUE));
                }
                maxVolumes.put(object.key().name(), limits);
            }
            case Resources.CSI_DRIVERS ->
                drivers.put(
                        object.key().name(),
                        new Driver(
                                tree.at("/spec/storageCapacity").asBoolean(),
                                tree.at("/spec/preventPodSchedulingIfMissing").asBoolean()));
            default -> {
                Quantity free =
                        Objects.requireNonNullElse(Quantity.parseOrNull(Json.text(tree, "capacity")), Quantity.ZERO);
                Quantity largest = Quantity.parseOrNull(Json.text(tree, "maximumVolumeSize"));
                capacities.put(
                        object.key(),
                        new Capacity(
                                Json.text(tree, "storageClassName"),
                                LabelSelector.of(tree.path("nodeTopology")),
                                largest == null ? free : largest,
                                free));
            }
        }
    }

    void remove(ResourceKey key) {
        switch (key.resource()) {
            case Resources.CSI_NODES -> maxVolumes.remove(key.name());
            case Resources.CSI_DRIVERS -> drivers.remove(key.name());
            default -> capacities.remove(key);
        }
    }

    /** Whether the node lacks a driver that has asked for its pods to avoid such nodes. */
    public boolean isMissing(String node, String driver) {
        return drivers.getOrDefault(driver, Driver.UNKNOWN).mustBeInstalled()
                && !maxVolumes.getOrDefault(node, Map.of()).containsKey(driver);
    }

    public boolean reportsSpace(String driver) {
        return drivers.getOrDefault(driver, Driver.UNKNOWN).reportsSpace();
    }

    /** The largest free space that a driver has reported for a class on this node, or 0. */
    public long freeBytes(String className, Map<String, String> nodeLabels) {
        return capacities.values().stream()
                .filter(capacity -> capacity.className().equals(className)
                        && capacity.nodes().matches(nodeLabels))
                .mapToLong(capacity -> capacity.free().value())
                .max()
                .orElse(0);
    }

    /** The maximum number of a driver's volumes on a node. */
    public int maxVolumes(String node, String driver) {
        return maxVolumes.getOrDefault(node, Map.of()).getOrDefault(driver, Integer.MAX_VALUE);
    }

    /** Whether a driver can create a volume for this node, as far as it reports its space. */
    public boolean hasSpace(String driver, String className, Quantity size, Map<String, String> nodeLabels) {
        return !reportsSpace(driver)
                || capacities.values().stream()
                        .anyMatch(capacity -> capacity.className().equals(className)
                                && capacity.largest().compareTo(size) >= 0
                                && capacity.nodes().matches(nodeLabels));
    }
}
