package dev.troupe.placement.device;

import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** All pools, by the nodes that can use them. A pool is put together when it is needed after a change. For one thread. */
final class Pools {
    private final Map<String, PoolId> poolOfSlice = new HashMap<>();
    private final Map<PoolId, Map<String, Slice>> slices = new HashMap<>();
    private final Set<PoolId> changed = new HashSet<>();
    private final Map<PoolId, List<Pool>> pools = new HashMap<>();
    private final Map<String, Set<Pool>> byNode = new HashMap<>();
    private final Set<Pool> networked = new HashSet<>();

    void put(StoredObject object) {
        String name = object.key().name();
        // First, so that a slice that cannot be parsed offers nothing.
        remove(name);
        Slice slice = Slice.of(object);
        poolOfSlice.put(name, slice.pool());
        slices.computeIfAbsent(slice.pool(), missing -> new TreeMap<>()).put(name, slice);
        changed.add(slice.pool());
    }

    void remove(String slice) {
        PoolId id = poolOfSlice.remove(slice);
        if (id == null) {
            return;
        }
        Map<String, Slice> own = Objects.requireNonNull(slices.get(id));
        own.remove(slice);
        changed.add(id);
        if (own.isEmpty()) {
            slices.remove(id);
            changed.remove(id);
            forget(id);
        }
    }

    /** The pools that have devices for a node, in the order in which they are tried. */
    List<Pool> of(String node, Map<String, String> labels) {
        refresh();
        List<Pool> found = new ArrayList<>(byNode.getOrDefault(node, Set.of()));
        for (Pool pool : networked) {
            if (!pool.namedNodes().contains(node) && pool.reaches(node, labels)) {
                found.add(pool);
            }
        }
        found.sort(Pool.ORDER);
        return found;
    }

    /** The pool as this node has it. */
    @Nullable
    Pool find(PoolId id, String node) {
        refresh();
        List<Pool> parts = pools.getOrDefault(id, List.of());
        return parts.size() == 1
                ? parts.getFirst()
                : byNode.getOrDefault(node, Set.of()).stream()
                        .filter(pool -> pool.id().equals(id))
                        .findAny()
                        .orElse(null);
    }

    private void refresh() {
        if (changed.isEmpty()) {
            return;
        }
        for (PoolId id : changed) {
            forget(id);
            List<Pool> parts = parts(id, Objects.requireNonNull(slices.get(id)).values());
            pools.put(id, parts);
            parts.forEach(this::index);
        }
        changed.clear();
    }

    /**
     * A node chooses the name and generation of its pool freely, so it could outdate the pool of another one. Therefore the slices of a
     * node stand alone if they are a whole pool.
     */
    private static List<Pool> parts(PoolId id, Collection<Slice> slices) {
        Map<String, List<Slice>> ofNode = slices.stream()
                .collect(Collectors.groupingBy(slice -> slice.scope().nodeName()));
        if (ofNode.size() == 1 || ofNode.containsKey("")) {
            return List.of(new Pool(id, slices));
        }
        List<Pool> parts = new ArrayList<>();
        Set<String> alone = new HashSet<>();
        ofNode.forEach((node, own) -> {
            Pool pool = new Pool(id, own);
            if (pool.isComplete()) {
                parts.add(pool);
                alone.add(node);
            }
        });
        List<Slice> rest = slices.stream()
                .filter(slice -> !alone.contains(slice.scope().nodeName()))
                .toList();
        if (!rest.isEmpty()) {
            parts.add(new Pool(id, rest));
        }
        return parts;
    }

    private void index(Pool pool) {
        for (String node : pool.namedNodes()) {
            byNode.computeIfAbsent(node, missing -> new HashSet<>()).add(pool);
        }
        if (pool.isNetworked()) {
            networked.add(pool);
        }
    }

    private void forget(PoolId id) {
        for (Pool pool : Objects.requireNonNullElse(pools.remove(id), List.<Pool>of())) {
            networked.remove(pool);
            for (String node : pool.namedNodes()) {
                byNode.computeIfPresent(node, (name, own) -> own.remove(pool) && own.isEmpty() ? null : own);
            }
        }
    }
}
