package dev.troupe.expression.cost;

import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.values.CelByteString;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An argument of a call that is about to run. */
record ActualValue(@Nullable Object value) implements CallCosts.Argument {
    private static final CelType TEXTS = ListType.create(SimpleType.STRING);
    private static final CelType OTHERS = ListType.create(SimpleType.DYN);

    /** Texts that are not longer cost as little as a number. */
    private static final int SHORT = 10;

    /** Whether the size of the value does not matter. */
    static boolean isSmall(@Nullable Object value) {
        return switch (value) {
            case null -> true;
            case String text -> text.length() <= SHORT;
            case Collection<?> list -> false;
            case Map<?, ?> map -> false;
            case CelByteString bytes -> bytes.size() <= SHORT;
            default -> true;
        };
    }

    static double length(@Nullable Object value) {
        return switch (value) {
            case null -> 1;
            case String text -> text.length();
            case Collection<?> list -> list.size();
            case Map<?, ?> map -> map.size();
            case CelByteString bytes -> bytes.size();
            default -> 1;
        };
    }

    @Override
    public SizeRange size() {
        return SizeRange.of(length(value));
    }

    @Override
    public CelType type() {
        return switch (value) {
            case null -> SimpleType.DYN;
            case String text -> SimpleType.STRING;
            case Collection<?> list when !list.isEmpty() && list.iterator().next() instanceof String -> TEXTS;
            case Collection<?> list -> OTHERS;
            default -> SimpleType.DYN;
        };
    }

    /** The mean, so that the product with the size is the length of all elements. */
    @Override
    public SizeRange elementSize() {
        double sum = 0;
        if (value instanceof Collection<?> list && !list.isEmpty()) {
            for (Object element : list) {
                sum += length(element);
            }
            sum /= list.size();
        }
        return SizeRange.of(sum);
    }

    @Override
    public long literal() {
        return value instanceof Long number ? number : -1;
    }
}
