package dev.troupe.persistence.feed;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An index of objects by one of their fields. One thread writes, any number of threads read. */
final class ObjectGroups {
    private final Function<StoredObject, @Nullable String> field;
    private final ConcurrentHashMap<Group, ConcurrentNavigableMap<ResourceKey, StoredObject>> groups =
            new ConcurrentHashMap<>();

    private record Group(String resource, String value) {}

    /** @param field null for an object that is in no group */
    ObjectGroups(Function<StoredObject, @Nullable String> field) {
        this.field = field;
    }

    /** The objects with this value, in key order; null for none. */
    @Nullable
    ConcurrentNavigableMap<ResourceKey, StoredObject> of(String resource, String value) {
        return groups.get(new Group(resource, value));
    }

    void put(StoredObject object, @Nullable StoredObject previous) {
        String value = field.apply(object);
        if (previous != null && (value == null || !value.equals(field.apply(previous)))) {
            remove(previous);
        }
        if (value != null) {
            groups.computeIfAbsent(new Group(object.key().resource(), value), _ -> new ConcurrentSkipListMap<>())
                    .put(object.key(), object);
        }
    }

    void remove(StoredObject object) {
        String value = field.apply(object);
        if (value != null) {
            groups.computeIfPresent(new Group(object.key().resource(), value), (_, objects) -> {
                objects.remove(object.key());
                return objects.isEmpty() ? null : objects;
            });
        }
    }
}
