package dev.troupe.expression.cost;

/**
 * The least and the greatest size of a text, list or map. Kubernetes computes these with unsigned integers that do not
 * overflow.
 */
public record SizeRange(double min, double max) {
    /** The greatest unsigned integer of 64 bits. */
    public static final double LIMIT = 0x1p64;

    public static final SizeRange UNKNOWN = new SizeRange(0, LIMIT);

    public SizeRange {
        min = Math.min(min, LIMIT);
        max = Math.min(max, LIMIT);
    }

    public static SizeRange of(double size) {
        return new SizeRange(size, size);
    }

    public SizeRange plus(SizeRange other) {
        return new SizeRange(min + other.min, max + other.max);
    }

    public SizeRange times(SizeRange other) {
        return new SizeRange(min * other.min, max * other.max);
    }

    public SizeRange or(SizeRange other) {
        return new SizeRange(Math.min(min, other.min), Math.max(max, other.max));
    }

    /** The greatest cost if each unit of size costs so much. */
    public double cost(double each) {
        return Math.min(LIMIT, Math.ceil(max * each));
    }
}
