package dev.troupe.customresource.cel;

import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.ListIterator;
import java.util.stream.IntStream;

/** All methods of a list that cannot change, except {@code get} and {@code size}. */
interface ReadOnlyList extends List<Object> {
    @Override
    default boolean isEmpty() {
        return size() == 0;
    }

    @Override
    default boolean contains(Object value) {
        return indexOf(value) >= 0;
    }

    @Override
    default int indexOf(Object value) {
        return IntStream.range(0, size())
                .filter(i -> RuleEquality.same(get(i), value))
                .findFirst()
                .orElse(-1);
    }

    @Override
    default int lastIndexOf(Object value) {
        for (int i = size() - 1; i >= 0; i--) {
            if (RuleEquality.same(get(i), value)) {
                return i;
            }
        }
        return -1;
    }

    @Override
    default Iterator<Object> iterator() {
        return listIterator(0);
    }

    @Override
    default ListIterator<Object> listIterator() {
        return listIterator(0);
    }

    @Override
    default ListIterator<Object> listIterator(int start) {
        return view().listIterator(start);
    }

    @Override
    default List<Object> subList(int start, int end) {
        return view().subList(start, end);
    }

    /** The same elements as an unmodifiable list of Java. */
    List<Object> view();

    @Override
    default Object[] toArray() {
        return view().toArray();
    }

    @Override
    default <T> T[] toArray(T[] array) {
        return view().toArray(array);
    }

    @Override
    default boolean containsAll(Collection<?> values) {
        return values.stream().allMatch(this::contains);
    }

    @Override
    default boolean add(Object value) {
        throw new UnsupportedOperationException();
    }

    @Override
    default void add(int index, Object value) {
        throw new UnsupportedOperationException();
    }

    @Override
    default boolean addAll(Collection<?> values) {
        throw new UnsupportedOperationException();
    }

    @Override
    default boolean addAll(int index, Collection<?> values) {
        throw new UnsupportedOperationException();
    }

    @Override
    default Object set(int index, Object value) {
        throw new UnsupportedOperationException();
    }

    @Override
    default Object remove(int index) {
        throw new UnsupportedOperationException();
    }

    @Override
    default boolean remove(Object value) {
        throw new UnsupportedOperationException();
    }

    @Override
    default boolean removeAll(Collection<?> values) {
        throw new UnsupportedOperationException();
    }

    @Override
    default boolean retainAll(Collection<?> values) {
        throw new UnsupportedOperationException();
    }

    @Override
    default void clear() {
        throw new UnsupportedOperationException();
    }
}
