package dev.troupe.persistence.feed;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** The current objects in key order. One thread writes, any number of threads read. */
final class ObjectTable {
    /** Sorts before every name. */
    private static final String LOWEST = "\0";

    /** The resources that controllers look for. Others, such as ConfigMaps, would only pay for the index. */
    private static final Set<String> CONTROLLED =
            Set.of(Resources.PODS, Resources.REPLICA_SETS, Resources.JOBS, Resources.CONTROLLER_REVISIONS);

    private final ConcurrentHashMap<String, ConcurrentSkipListMap<ResourceKey, StoredObject>> byResource =
            new ConcurrentHashMap<>();

    private final ObjectGroups byNode = new ObjectGroups(object ->
            object.header().nodeName().isEmpty() ? null : object.header().nodeName());

    /** Orphans are the group of the empty uid. */
    private final ObjectGroups byController = new ObjectGroups(object ->
            CONTROLLED.contains(object.key().resource()) ? object.header().controllerUid() : null);

    private final ObjectMemory memory = new ObjectMemory(Runtime.getRuntime().maxMemory());

    ObjectMemory memory() {
        return memory;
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
        }
        memory.changed(object.key().namespace(), previous, object);
        byNode.put(object, previous);
        byController.put(object, previous);
        return previous;
    }

    /** Removes an object and returns it. */
    @Nullable
    StoredObject remove(ResourceKey key) {
        ConcurrentSkipListMap<ResourceKey, StoredObject> objects = byResource.get(key.resource());
        StoredObject removed = objects == null ? null : objects.remove(key);
        if (removed != null) {
            FeedMetrics.OBJECTS.labelValues(key.resource()).dec();
            memory.changed(key.namespace(), removed, null);
            byNode.remove(removed);
            byController.remove(removed);
        }
        if (key.resource().equals(Resources.CUSTOM_RESOURCE_DEFINITIONS)
                && byResource.computeIfPresent(key.name(), (_, left) -> left.isEmpty() ? null : left) == null) {
            FeedMetrics.OBJECTS.remove(key.name());
        }
        return removed;
    }

    /**
     * The first matching objects in key order; concurrent changes may or may not be included.
     *
     * @param after the key after which they begin; null for none
     */
    List<StoredObject> matching(FeedFilter filter, @Nullable ResourceKey after, int maxObjects) {
        String resource = filter.resource();
        String controller = filter.controller();
        if (controller != null && CONTROLLED.contains(resource)) {
            // An orphan that is adopted meanwhile can appear in both groups, so the map removes duplicates.
            SortedMap<ResourceKey, StoredObject> both = new TreeMap<>();
            for (String uid : List.of(controller, "")) {
                matching(byController.of(resource, uid), filter, after, maxObjects)
                        .forEach(object -> both.put(object.key(), object));
            }
            return both.values().stream().limit(maxObjects).toList();
        }
        String node = filter.nodeName();
        return matching(
                node == null || node.isEmpty() ? byResource.get(resource) : byNode.of(resource, node),
                filter,
                after,
                maxObjects);
    }

    private static List<StoredObject> matching(
            @Nullable ConcurrentNavigableMap<ResourceKey, StoredObject> objects,
            FeedFilter filter,
            @Nullable ResourceKey after,
            int maxObjects) {
        if (objects == null) {
            return List.of();
        }
        List<StoredObject> found = new ArrayList<>();
        String namespace = filter.namespace();
        for (StoredObject object : candidates(objects, filter, after)) {
            if (found.size() == maxObjects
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
    private static Collection<StoredObject> candidates(
            ConcurrentNavigableMap<ResourceKey, StoredObject> objects, FeedFilter filter, @Nullable ResourceKey after) {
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
