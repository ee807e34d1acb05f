package dev.troupe.node.remote;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.Era;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.node.CacheDigest;
import dev.troupe.protocol.object.StoredObject;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The objects that a worker has received. A restarted feed sends some buckets of them again; objects that it omits there were deleted
 * meanwhile. One thread writes; any thread reads.
 */
final class RemoteObjectCache {
    private final Map<String, Map<ResourceKey, StoredObject>> byResource = new ConcurrentHashMap<>();

    /** The objects that are deleted at {@link #synced}, unless they are sent before, or are unreadable. */
    private Set<ResourceKey> doubtful = new HashSet<>();

    /** The first revision of the control node's era. */
    private long eraStart;

    private volatile Set<ResourceKey> unreadable = Set.of();
    private volatile boolean complete;
    private volatile long head;

    /** All changes up to this revision have been received. */
    long head() {
        return head;
    }

    /** Whether the complete state has been received once. */
    boolean complete() {
        return complete;
    }

    Optional<StoredObject> find(ResourceKey key) {
        return Optional.ofNullable(
                byResource.getOrDefault(key.resource(), Map.of()).get(key));
    }

    /** The matching objects, in key order. */
    List<StoredObject> list(FeedFilter filter) {
        return byResource.getOrDefault(filter.resource(), Map.of()).values().stream()
                .filter(filter::test)
                .sorted(Comparator.comparing(StoredObject::key))
                .toList();
    }

    int count(String resource) {
        return byResource.getOrDefault(resource, Map.of()).size();
    }

    private Stream<StoredObject> all() {
        return byResource.values().stream().flatMap(objects -> objects.values().stream());
    }

    private Map<ResourceKey, StoredObject> objectsLike(ResourceKey key) {
        return byResource.computeIfAbsent(key.resource(), _ -> new ConcurrentHashMap<>());
    }

    /** @param node the worker's name */
    CacheDigest digest(String node) {
        CacheDigest digest = new CacheDigest();
        all().forEach(object -> digest.add(
                CacheDigest.bucket(object.key()), CacheDigest.hash(object, CacheDigest.isReduced(object, node))));
        return digest;
    }

    /** A feed starts: until {@link #synced} it sends the existing objects of these buckets. */
    void begin(long revision, BitSet buckets) {
        eraStart = Era.start(revision);
        doubtful = new HashSet<>();
        all().map(StoredObject::key)
                .filter(key -> buckets.get(CacheDigest.bucket(key)))
                .forEach(doubtful::add);
    }

    /** An existing object; ignored if it or a newer version is known. */
    List<Change> exists(StoredObject object) {
        doubtful.remove(object.key());
        Map<ResourceKey, StoredObject> objects = objectsLike(object.key());
        StoredObject before = objects.get(object.key());
        if (before != null && isKnown(object, before)) {
            return List.of();
        }
        objects.put(object.key(), object);
        if (before == null) {
            return List.of(new Change(Change.Type.ADDED, object, null));
        }
        if (before.header().uid().equals(object.header().uid())) {
            return List.of(new Change(Change.Type.MODIFIED, object, before));
        }
        // A pod with the same name may be on another node, and so concern other subscribers.
        return List.of(new Change(Change.Type.DELETED, before, before), new Change(Change.Type.ADDED, object, null));
    }

    /**
     * Whether the cache already has this version or a newer one. A restore may have undone a version of an earlier era.
     * Control nodes of different versions may reduce the same revision to different texts.
     */
    private boolean isKnown(StoredObject object, StoredObject held) {
        return (held.revision() > object.revision() && held.revision() >= eraStart)
                || (held.revision() == object.revision() && Arrays.equals(held.body(), object.body()));
    }

    /** An object that was deleted, or does not concern this node any more. */
    List<Change> gone(ResourceKey key) {
        if (unreadable.contains(key)) {
            unreadable =
                    unreadable.stream().filter(other -> !other.equals(key)).collect(Collectors.toUnmodifiableSet());
        }
        StoredObject last = objectsLike(key).remove(key);
        return last == null ? List.of() : List.of(new Change(Change.Type.DELETED, last, last));
    }

    /** All existing objects have been received; returns the deletions that were missed. */
    List<Change> synced(long revision, Set<ResourceKey> unreadableNow) {
        List<Change> gone = reached(revision, unreadableNow);
        complete = true;
        return gone;
    }

    /**
     * All changes up to this revision have been received. Returns the deletions of the objects that were not sent again, and
     * that are not merely unreadable. Policies go before their peers.
     */
    List<Change> reached(long revision, Set<ResourceKey> unreadableNow) {
        unreadable = unreadableNow;
        List<Change> gone = doubtful.stream()
                .filter(key -> !unreadableNow.contains(key))
                .sorted(Comparator.comparing(key -> !key.resource().equals(Resources.NETWORK_POLICIES)))
                .flatMap(key -> gone(key).stream())
                .toList();
        doubtful.retainAll(unreadableNow);
        head = Math.max(head, revision);
        return gone;
    }

    Set<ResourceKey> unreadable() {
        return unreadable;
    }
}
