package dev.troupe.resource.ownership;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.ObjectHeader;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Objects with owners, indexed by the uid of each owner and updated from the feed. */
final class Dependents {
    private final Map<String, Set<ResourceKey>> byOwner = new HashMap<>();
    private final Map<ResourceKey, StoredObject> owned = new HashMap<>();

    /** Adds or updates an object. */
    void put(StoredObject object) {
        remove(object.key());
        if (!object.header().owners().isEmpty()) {
            owned.put(object.key(), object);
            for (ObjectHeader.Owner owner : object.header().owners()) {
                byOwner.computeIfAbsent(owner.uid(), uid -> new HashSet<>()).add(object.key());
            }
        }
    }

    void remove(ResourceKey key) {
        StoredObject old = owned.remove(key);
        if (old != null) {
            for (ObjectHeader.Owner owner : old.header().owners()) {
                Set<ResourceKey> keys = byOwner.get(owner.uid());
                if (keys != null && keys.remove(key) && keys.isEmpty()) {
                    byOwner.remove(owner.uid());
                }
            }
        }
    }

    /**
     * The objects with this uid in their owner references, oldest write first. Pods came into EndpointSlices in about this
     * order, so their deletion changes few slices at a time.
     */
    List<StoredObject> of(String ownerUid) {
        List<StoredObject> objects = new ArrayList<>();
        for (ResourceKey key : byOwner.getOrDefault(ownerUid, Set.of())) {
            StoredObject object = owned.get(key);
            if (object != null) {
                objects.add(object);
            }
        }
        objects.sort(Comparator.comparingLong(StoredObject::revision));
        return objects;
    }
}
