package dev.troupe.customresource.cel;

import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.values.StructValue;
import dev.troupe.customresource.schema.Structural;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * A list in a rule. Sets and lists with keys ignore the order when they are compared, and {@code +} joins their
 * elements by value or key.
 *
 * <p>The library would convert each element of a usual list again at each access, so a loop over a list would need time
 * in proportion to the square of its length.
 */
final class ListValue extends StructValue<Object, ListValue> implements ReadOnlyList {
    private static final CelType TYPE = ListType.create(SimpleType.DYN);

    /** May be longer than this list: lists that result from appending to this one share it. */
    @SuppressWarnings("Immutable") // the elements of this list never change
    private final List<Object> elements;

    private final int size;

    @SuppressWarnings("Immutable") // never changes
    private final @Nullable Structural schema;

    private ListValue(List<Object> elements, @Nullable Structural schema) {
        this.elements = elements;
        this.size = elements.size();
        this.schema = schema;
    }

    /** @param elements must not change any more */
    static ListValue of(List<Object> elements, @Nullable Structural schema) {
        return new ListValue(elements, schema);
    }

    private String kind() {
        return schema == null ? "" : schema.listType();
    }

    ListValue plus(List<?> added) {
        return switch (kind()) {
            case "set" -> {
                LinkedHashSet<Object> union = new LinkedHashSet<>(view());
                union.addAll(added);
                yield new ListValue(new ArrayList<>(union), schema);
            }
            case "map" -> {
                Map<List<Object>, Integer> places = new HashMap<>();
                List<Object> merged = new ArrayList<>(view());
                for (int i = 0; i < size; i++) {
                    places.put(key(elements.get(i)), i);
                }
                for (Object element : added) {
                    Integer place = places.putIfAbsent(key(element), merged.size());
                    if (place == null) {
                        merged.add(element);
                    } else {
                        merged.set(place, element);
                    }
                }
                yield new ListValue(merged, schema);
            }
            default -> append(added);
        };
    }

    private ListValue append(List<?> added) {
        List<Object> longer = elements;
        if (elements.size() != size || schema != null) {
            longer = new ArrayList<>(view());
        }
        longer.addAll(added);
        return new ListValue(longer, null);
    }

    private List<Object> key(Object element) {
        List<Object> key = new ArrayList<>();
        if (element instanceof ObjectValue object && schema != null) {
            schema.mapKeys().forEach(name -> key.add(object.node().path(name)));
        }
        return key;
    }

    /** Whether another list has the same elements, by the rules of this list. */
    boolean isSame(List<?> other) {
        if (size != other.size()) {
            return false;
        }
        return switch (kind()) {
            case "set" -> containsAll(other) && other.containsAll(view());
            case "map" -> {
                Map<List<Object>, Object> known = new HashMap<>();
                view().forEach(element -> known.put(key(element), element));
                yield other.stream().allMatch(element -> {
                    Object mine = known.remove(key(element)); // so that no element matches twice
                    return mine != null && RuleEquality.same(mine, element);
                });
            }
            default -> {
                for (int i = 0; i < size; i++) {
                    if (!RuleEquality.same(elements.get(i), other.get(i))) {
                        yield false;
                    }
                }
                yield true;
            }
        };
    }

    @Override
    public Object get(int index) {
        if (index >= size) {
            throw new IndexOutOfBoundsException(index);
        }
        return elements.get(index);
    }

    @Override
    public int size() {
        return size;
    }

    /** Stays valid if elements are appended to the shared list, as a part of it by the library would not. */
    @Override
    public List<Object> view() {
        return new View(this);
    }

    private static final class View extends AbstractList<Object> implements RandomAccess {
        private final ListValue list;

        View(ListValue list) {
            this.list = list;
        }

        @Override
        public Object get(int index) {
            return list.get(index);
        }

        @Override
        public int size() {
            return list.size;
        }
    }

    @Override
    public ListValue value() {
        return this;
    }

    @Override
    public boolean isZeroValue() {
        return size == 0;
    }

    @Override
    public CelType celType() {
        return TYPE;
    }

    @Override
    public Object select(Object field) {
        throw RuleValues.noSuchKey(field);
    }

    @Override
    public Optional<Object> find(Object field) {
        return Optional.empty();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof List<?> list && isSame(list);
    }

    @Override
    public int hashCode() {
        return size;
    }
}
