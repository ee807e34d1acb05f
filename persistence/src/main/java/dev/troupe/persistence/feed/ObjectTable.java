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

    /** Once more those that name a node. */
    private final ConcurrentHashMap<OnNode, ConcurrentSkipListMap<ResourceKey, StoredObject>> byNode =
            new ConcurrentHashMap<>();

    private record OnNode(String resource, String node) {
        static OnNode of(StoredObject object) {
            return new OnNode(object.key().resource(), object.header().nodeName());
        }
    }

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
        } else if (!previous.header().nodeName().equals(object.header().nodeName())) {
            removeFromNode(previous);
        }
        if (!object.header().nodeName().isEmpty()) {
            byNode.computeIfAbsent(OnNode.of(object), first -> new ConcurrentSkipListMap<>())
                    .put(object.key(), object);
        }
        return previous;
    }

    private void removeFromNode(StoredObject object) {
        if (!object.header().nodeName().isEmpty()) {
            byNode.computeIfPresent(OnNode.of(object), (node, objects) -> {
                objects.remove(object.key());
                return objects.isEmpty() ? null : objects;
            });
        }
    }

    /** Removes an object and returns it. */
    @Nullable
    StoredObject remove(ResourceKey key) {
        ConcurrentSkipListMap<ResourceKey, StoredObject> objects = byResource.get(key.resource());
        StoredObject removed = objects == null ? null : objects.remove(key);
        if (removed != null) {
            FeedMetrics.OBJECTS.labelValues(key.resource()).dec();
            removeFromNode(removed);
        }
        return removed;
    }

    /**
     * The first matching objects in key order; concurrent changes may or may not be included.
     *
     * @param after the key after which they begin; null for none
     */
    List<StoredObject> matching(FeedFilter filter, @Nullable ResourceKey after, int most) {
        List<StoredObject> found = new ArrayList<>();
        String namespace = filter.namespace();
        for (StoredObject object : candidates(filter, after)) {
            if (found.size() == most
                    || (namespace != null && !namespace.equals(object.key().namespace()))) {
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
    private Collection<StoredObject> candidates(FeedFilter filter, @Nullable ResourceKey after) {
        String node = filter.nodeName();
        ConcurrentNavigableMap<ResourceKey, StoredObject> objects = node == null || node.isEmpty()
                ? byResource.get(filter.resource())
                : byNode.get(new OnNode(filter.resource(), node));
        if (objects == null) {
            return List.of();
        }
        String namespace = filter.namespace();
        String name = filter.name();
        if (namespace != null && name != null && after == null) {
            StoredObject object =
                    name.isEmpty() ? null : objects.get(new ResourceKey(filter.resource(), namespace, name));
            return object == null ? List.of() : List.of(object);
        }
        if (namespace != null && (after == null || after.namespace().compareTo(namespace) < 0)) {
            return objects.tailMap(new ResourceKey(filter.resource(), namespace, LOWEST))
                    .values();
        }
        return (after == null ? objects : objects.tailMap(after, false)).values();
    }
}
