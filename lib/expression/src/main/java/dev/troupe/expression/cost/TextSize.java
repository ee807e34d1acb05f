package dev.troupe.expression.cost;

import java.util.Collection;
import java.util.Map;

/** The length of a value as text. Lists can contain the same list many times, so it can be much longer than its parts. */
public final class TextSize {
    private static final int NUMBER = 8;
    private static final int QUOTES = 4;

    private final double limit;
    private double length;

    private TextSize(double limit) {
        this.limit = limit;
    }

    /** About the length, or any greater number than {@code limit} if it is longer. */
    public static double of(Object value, double limit) {
        TextSize size = new TextSize(limit);
        size.add(value);
        return size.length;
    }

    private void add(Object value) {
        if (length > limit) {
            return;
        }
        switch (value) {
            case String text -> length += text.length() + QUOTES;
            case Collection<?> list -> {
                length += QUOTES;
                list.forEach(this::add);
            }
            case Map<?, ?> map -> {
                length += QUOTES;
                map.forEach((key, entry) -> {
                    add(key);
                    add(entry);
                });
            }
            default -> length += NUMBER;
        }
    }
}
