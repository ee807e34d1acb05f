package dev.troupe.persistence.feed;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** The current objects in key order. One thread writes, any number of threads read. */
final class ObjectTable {
    /** Sorts before every name. */
    private static final String LOWEST = "\0";

    private final ConcurrentHashMap<String, ConcurrentSkipListMap<ResourceKey, StoredObject>> byResource =
            new ConcurrentHashMap<>();

    @Nullable
    StoredObject find(ResourceKey key) {
        ConcurrentSkipListMap<ResourceKey, StoredObject> objects = byResource.get(key.resource());
        return objects == null ? null : objects.get(key);
    }

    /** Sets an object and returns the previous one. */
    @Nullable
    StoredObject put(StoredObject object) {
        String resource = object.key().resource();
        StoredObject previous = byResource
                .computeIfAbsent(resource, first -> new ConcurrentSkipListMap<>())
                .put(object.key(), object);
        if (previous == null) {
            FeedMetrics.OBJECTS.labelValues(resource).inc();
        }
        return previous;
    }

    /** Removes an object and returns it. */
    @Nullable
    StoredObject remove(ResourceKey key) {
        ConcurrentSkipListMap<ResourceKey, StoredObject> objects = byResource.get(key.resource());
        StoredObject removed = objects == null ? null : objects.remove(key);
        if (removed != null) {
            FeedMetrics.OBJECTS.labelValues(key.resource()).dec();
        }
        return removed;
    }

    /** The matching objects in key order; concurrent changes may or may not be included. */
    List<StoredObject> matching(FeedFilter filter) {
        List<StoredObject> found = new ArrayList<>();
        String namespace = filter.namespace();
        for (StoredObject object : candidates(filter)) {
            if (namespace != null && !namespace.equals(object.key().namespace())) {
                break;
            }
            if (filter.test(object)) {
                found.add(object);
            }
        }
        return found;
    }

    /** All objects of all kinds. */
    List<StoredObject> all() {
        List<StoredObject> all = new ArrayList<>();
        byResource.values().forEach(objects -> all.addAll(objects.values()));
        return all;
    }

    /** Begins at the filter's namespace. An upper bound would cost a comparison of whole keys for each object. */
    private Collection<StoredObject> candidates(FeedFilter filter) {
        ConcurrentNavigableMap<ResourceKey, StoredObject> objects = byResource.get(filter.resource());
        if (objects == null) {
            return List.of();
        }
        String namespace = filter.namespace();
        String name = filter.name();
        if (namespace != null && name != null) {
            StoredObject object =
                    name.isEmpty() ? null : objects.get(new ResourceKey(filter.resource(), namespace, name));
            return object == null ? List.of() : List.of(object);
        }
        if (namespace != null) {
            objects = objects.tailMap(new ResourceKey(filter.resource(), namespace, LOWEST));
        }
        return objects.values();
    }
}
