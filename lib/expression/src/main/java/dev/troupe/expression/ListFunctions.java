package dev.troupe.expression;

import static dev.troupe.expression.ValueType.ELEMENT;
import static dev.troupe.expression.ValueType.LIST;

import com.google.common.primitives.UnsignedLong;
import dev.cel.common.types.SimpleType;
import java.time.Duration;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;

/** {@code isSorted}, {@code sum}, {@code min}, {@code max}, {@code indexOf} and {@code lastIndexOf} of lists. */
final class ListFunctions {
    private ListFunctions() {}

    static FunctionLibrary library() {
        return new FunctionLibrary()
                .member("isSorted", SimpleType.BOOL, LIST, ListFunctions::isSorted)
                .member("sum", ELEMENT.cel(), LIST, ListFunctions::sum)
                .member("min", ELEMENT.cel(), LIST, list -> extreme(list, "min", -1))
                .member("max", ELEMENT.cel(), LIST, list -> extreme(list, "max", 1))
                .member("indexOf", SimpleType.INT, LIST, ELEMENT, (list, element) ->
                        (long) List.copyOf(list).indexOf(element))
                .member("lastIndexOf", SimpleType.INT, LIST, ELEMENT, (list, element) ->
                        (long) List.copyOf(list).lastIndexOf(element));
    }

    private static boolean isSorted(Collection<?> list) {
        Iterator<?> elements = list.iterator();
        Object before = elements.hasNext() ? elements.next() : null;
        while (elements.hasNext()) {
            Object next = elements.next();
            if (compare(Objects.requireNonNull(before), next) > 0) {
                return false;
            }
            before = next;
        }
        return true;
    }

    private static Object extreme(Collection<?> list, String function, int sign) {
        return list.stream()
                .map(Object.class::cast)
                .reduce((best, next) -> Integer.signum(compare(next, best)) == sign ? next : best)
                .orElseThrow(() -> new IllegalArgumentException(function + " called on empty list"));
    }

    private static Object sum(Collection<?> list) {
        return list.stream().map(Object.class::cast).reduce(ListFunctions::add).orElse(0L);
    }

    private static Object add(Object a, Object b) {
        return switch (a) {
            case Long left when b instanceof Long right -> Math.addExact(left, right);
            case Double left when b instanceof Double right -> left + right;
            case UnsignedLong left when b instanceof UnsignedLong right -> left.plus(right);
            case Duration left when b instanceof Duration right -> left.plus(right);
            default -> throw new IllegalArgumentException("sum needs numbers or durations of one type");
        };
    }

    @SuppressWarnings("unchecked") // both have the same class
    static int compare(Object a, Object b) {
        if (a instanceof Number left && b instanceof Number right && a.getClass() != b.getClass()) {
            return Double.compare(left.doubleValue(), right.doubleValue());
        }
        if (a instanceof Comparable<?> left && a.getClass() == b.getClass()) {
            return ((Comparable<Object>) left).compareTo(b);
        }
        throw new IllegalArgumentException("the elements of the list cannot be compared");
    }
}
