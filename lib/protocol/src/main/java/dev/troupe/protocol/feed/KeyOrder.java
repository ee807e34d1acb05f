package dev.troupe.protocol.feed;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Lists of objects in the order of their keys. */
public final class KeyOrder {
    private KeyOrder() {}

    /** Whether a key is after {@code after}, and not after {@code last}. Null is no bound. */
    public static boolean isBetween(ResourceKey key, @Nullable ResourceKey after, @Nullable ResourceKey last) {
        return (after == null || key.compareTo(after) > 0) && (last == null || key.compareTo(last) <= 0);
    }

    /**
     * The list with some objects added, replaced or removed. Compares few keys, however long the list is.
     *
     * @param changes the new object for each key, or empty for a key that must have no object
     */
    public static List<StoredObject> with(
            List<StoredObject> objects, SortedMap<ResourceKey, Optional<StoredObject>> changes) {
        if (changes.isEmpty()) {
            return objects;
        }
        List<StoredObject> merged = new ArrayList<>(objects.size() + changes.size());
        int next = 0;
        for (Map.Entry<ResourceKey, Optional<StoredObject>> change : changes.entrySet()) {
            int at = firstNotBefore(change.getKey(), objects, next);
            merged.addAll(objects.subList(next, at));
            change.getValue().ifPresent(merged::add);
            next = at < objects.size() && objects.get(at).key().equals(change.getKey()) ? at + 1 : at;
        }
        merged.addAll(objects.subList(next, objects.size()));
        return merged;
    }

    private static int firstNotBefore(ResourceKey key, List<StoredObject> objects, int from) {
        int low = from;
        int high = objects.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (objects.get(middle).key().compareTo(key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
