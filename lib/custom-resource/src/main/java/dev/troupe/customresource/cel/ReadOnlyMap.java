package dev.troupe.customresource.cel;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** All methods of a map that cannot change, on top of another map. */
interface ReadOnlyMap extends Map<Object, Object> {
    /** The same entries as an unmodifiable map of Java. */
    Map<Object, Object> view();

    @Override
    default int size() {
        return view().size();
    }

    @Override
    default boolean isEmpty() {
        return view().isEmpty();
    }

    @Override
    default boolean containsKey(Object key) {
        return view().containsKey(key);
    }

    @Override
    default boolean containsValue(Object value) {
        return view().containsValue(value);
    }

    @Override
    default @Nullable Object get(Object key) {
        return view().get(key);
    }

    @Override
    default Set<Object> keySet() {
        return view().keySet();
    }

    @Override
    default Collection<Object> values() {
        return view().values();
    }

    @Override
    default Set<Entry<Object, Object>> entrySet() {
        return view().entrySet();
    }

    @Override
    default @Nullable Object put(Object key, Object value) {
        throw new UnsupportedOperationException();
    }

    @Override
    default @Nullable Object remove(Object key) {
        throw new UnsupportedOperationException();
    }

    @Override
    default void putAll(Map<?, ?> entries) {
        throw new UnsupportedOperationException();
    }

    @Override
    default void clear() {
        throw new UnsupportedOperationException();
    }
}
