package dev.troupe.placement.device;

import dev.troupe.api.quantity.Quantity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The slices of a pool's newest generation. Its devices are given out only if all slices exist and fit together. */
final class Pool {
    /** Devices that are ready at once come before those that must be attached first. */
    static final Comparator<Pool> ORDER = Comparator.<Pool, Boolean>comparing(pool -> pool.needsBinding)
            .thenComparing(pool -> pool.id.driver())
            .thenComparing(pool -> pool.id.name());

    private final PoolId id;
    private final Map<String, OfferedDevice> byName = new HashMap<>();
    private final Map<String, List<OfferedDevice>> byNode = new HashMap<>();
    private final List<OfferedDevice> networked = new ArrayList<>();
    private final Set<NodeScope> networks = new HashSet<>();
    private final Map<Counter, Quantity> counters = new HashMap<>();
    private final boolean complete;
    private boolean valid = true;
    private boolean needsBinding;

    /** @param slices of all generations, in the order of their names; at least one */
    Pool(PoolId id, Collection<Slice> slices) {
        long newest = slices.stream().mapToLong(Slice::generation).max().orElseThrow();
        List<Slice> current =
                slices.stream().filter(slice -> slice.generation() == newest).toList();
        this.id = id;
        this.complete = current.stream().allMatch(slice -> slice.siblings() == current.size());
        Set<String> sets = new HashSet<>();
        for (Slice slice : current) {
            slice.counterSets().forEach(set -> valid &= sets.add(set));
            counters.putAll(slice.counters());
            if (!slice.scope().nodeName().isEmpty()) {
                byNode.putIfAbsent(slice.scope().nodeName(), new ArrayList<>());
            }
        }
        current.forEach(slice -> slice.devices().forEach(this::add));
    }

    private void add(OfferedDevice device) {
        valid &= byName.put(device.id().name(), device) == null;
        valid &= counters.keySet().containsAll(device.counters().keySet());
        needsBinding |= !device.tree().path("bindingConditions").isEmpty();
        String node = device.scope().nodeName();
        if (node.isEmpty()) {
            networked.add(device);
            networks.add(device.scope());
        } else {
            byNode.computeIfAbsent(node, missing -> new ArrayList<>()).add(device);
        }
    }

    PoolId id() {
        return id;
    }

    boolean isComplete() {
        return complete;
    }

    /** False if names are repeated, or a device needs a counter that does not exist. */
    boolean isValid() {
        return valid;
    }

    /** The nodes that its slices and devices name. */
    Set<String> namedNodes() {
        return byNode.keySet();
    }

    /** Whether it has devices for nodes that it does not name. */
    boolean isNetworked() {
        return !networked.isEmpty();
    }

    boolean reaches(String node, Map<String, String> labels) {
        return byNode.containsKey(node) || networks.stream().anyMatch(scope -> scope.contains(node, labels));
    }

    /** The devices that this node can use. */
    List<OfferedDevice> devices(String node, Map<String, String> labels) {
        List<OfferedDevice> local = byNode.getOrDefault(node, List.of());
        if (networked.isEmpty()) {
            return local;
        }
        if (local.isEmpty() && networks.stream().allMatch(scope -> scope.contains(node, labels))) {
            return networked;
        }
        return Stream.concat(
                        local.stream(),
                        networked.stream().filter(device -> device.scope().contains(node, labels)))
                .toList();
    }

    Collection<OfferedDevice> all() {
        return byName.values();
    }

    @Nullable
    OfferedDevice device(String name) {
        return byName.get(name);
    }

    Quantity total(Counter counter) {
        return counters.getOrDefault(counter, Quantity.ZERO);
    }
}
