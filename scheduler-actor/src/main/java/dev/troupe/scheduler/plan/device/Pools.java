package dev.troupe.scheduler.plan.device;

import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** All pools, by the nodes that can use them. A pool is put together when it is needed after a change. For one thread. */
final class Pools {
    private final Map<String, PoolId> poolOfSlice = new HashMap<>();
    private final Map<PoolId, Map<String, Slice>> slices = new HashMap<>();
    private final Set<PoolId> changed = new HashSet<>();
    private final Map<PoolId, Pool> pools = new HashMap<>();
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

    @Nullable
    Pool find(PoolId id) {
        refresh();
        return pools.get(id);
    }

    private void refresh() {
        if (changed.isEmpty()) {
            return;
        }
        for (PoolId id : changed) {
            forget(id);
            Pool pool = new Pool(id, Objects.requireNonNull(slices.get(id)).values());
            pools.put(id, pool);
            pool.namedNodes()
                    .forEach(node -> byNode.computeIfAbsent(node, missing -> new HashSet<>())
                            .add(pool));
            if (pool.isNetworked()) {
                networked.add(pool);
            }
        }
        changed.clear();
    }

    private void forget(PoolId id) {
        Pool pool = pools.remove(id);
        if (pool != null) {
            networked.remove(pool);
            for (String node : pool.namedNodes()) {
                byNode.computeIfPresent(node, (name, own) -> own.remove(pool) && own.isEmpty() ? null : own);
            }
        }
    }
}
