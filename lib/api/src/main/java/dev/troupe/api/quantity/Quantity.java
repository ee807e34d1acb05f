package dev.troupe.api.quantity;

import dev.troupe.api.quantity.QuantitySuffix.Style;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/**
 * An amount of a resource as Kubernetes writes it: digits and a suffix, {@code 100m}, {@code 1.5Gi}, {@code 2e3}. It is
 * exact down to 10^-9; finer fractions are rounded away from zero, so that a small request never becomes zero.
 *
 * <p>Quantities are equal if their amounts are equal, in any notation.
 *
 * @see <a href="https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/quantity/">Quantity</a>
 */
public final class Quantity implements Comparable<Quantity> {
    /** The message of {@link #parse} for an invalid text. */
    public static final String FORMAT_ERROR =
            "quantities must match the regular expression " + "'^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";

    private static final String NUMBER_ERROR = "unable to parse numeric part of quantity";
    private static final String SUFFIX_ERROR = "unable to parse quantity's suffix";

    /** The maximum length of a text; no amount needs more digits. */
    private static final int MAX_LENGTH = 512;

    private static final int NANO_SCALE = 9;
    private static final BigDecimal MAX_BINARY = BigDecimal.valueOf(Long.MAX_VALUE);
    private static final BigDecimal MIN_LONG = BigDecimal.valueOf(Long.MIN_VALUE);
    private static final BigInteger KIBI = BigInteger.valueOf(1024);
    private static final BigDecimal KIBI_DECIMAL = BigDecimal.valueOf(1024);

    /** Zero, written {@code 0}. */
    public static final Quantity ZERO = new Quantity(BigDecimal.ZERO, Style.DECIMAL);

    /** Each pod's amounts are parsed a dozen times, and most pods have the same. Threads may replace each other's entries. */
    private static final @Nullable Parsed[] RECENT = new Parsed[256];

    private record Parsed(String text, Quantity quantity) {}

    private final BigDecimal amount;
    private final Style style;

    private Quantity(BigDecimal amount, Style style) {
        this.amount = amount;
        this.style = style;
    }

    /**
     * Parses a quantity.
     *
     * @throws IllegalArgumentException with Kubernetes' message for an invalid text
     */
    public static Quantity parse(String text) {
        int slot = text.hashCode() & (RECENT.length - 1);
        Parsed known = RECENT[slot];
        if (known == null || !known.text.equals(text)) {
            known = new Parsed(text, read(text));
            RECENT[slot] = known;
        }
        return known.quantity;
    }

    private static Quantity read(String text) {
        int numberEnd = endOfNumber(text);
        int letters = numberEnd;
        while (letters < text.length() && "eEinumkKMGTP".indexOf(text.charAt(letters)) >= 0) {
            letters++;
        }
        int digits = letters;
        if (digits < text.length() && (text.charAt(digits) == '-' || text.charAt(digits) == '+')) {
            digits++;
        }
        while (digits < text.length() && isDigit(text.charAt(digits))) {
            digits++;
        }
        if (numberEnd == 0 || digits != text.length() || text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException(FORMAT_ERROR);
        }
        QuantitySuffix suffix = QuantitySuffix.of(text.substring(numberEnd));
        if (suffix == null) {
            throw new IllegalArgumentException(SUFFIX_ERROR);
        }
        return of(number(text, numberEnd), suffix);
    }

    /** Works like {@link #parse}, but returns null for an invalid text. */
    public static @Nullable Quantity parseOrNull(String text) {
        if (text.isEmpty()) {
            return null; // an absent field, for which an exception would cost too much
        }
        try {
            return parse(text);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Creates a whole number, which is written with decimal suffixes. */
    public static Quantity of(long value) {
        return new Quantity(BigDecimal.valueOf(value), Style.DECIMAL);
    }

    /** Creates a number of bytes, which is written with binary suffixes. */
    public static Quantity ofBytes(long bytes) {
        return new Quantity(BigDecimal.valueOf(bytes), Style.BINARY);
    }

    /** Creates a quantity from thousandths, with decimal suffixes: {@code ofMillis(1500)} is {@code 1500m}. */
    public static Quantity ofMillis(long thousandths) {
        return new Quantity(BigDecimal.valueOf(thousandths, 3), Style.DECIMAL);
    }

    /**
     * Returns the canonical format that Kubernetes returns for {@code text}: {@code 1000m} is {@code 1}. It throws like
     * {@link #parse}.
     */
    public static String canonical(String text) {
        String canonical = parse(text).toString();
        // It may be longer or have a larger exponent, and it is what all later readers must parse.
        parse(canonical);
        return canonical;
    }

    /** Returns the amount as a whole number, rounded away from zero and limited to the range of long. */
    public long value() {
        return rounded(amount);
    }

    /** Returns the amount in thousandths, rounded away from zero and limited to the range of long. */
    public long milliValue() {
        return rounded(amount.movePointRight(3));
    }

    /** Returns the amount rounded away from zero to whole thousandths, in the same notation. */
    public Quantity roundedToMillis() {
        return amount.scale() <= 3 ? this : new Quantity(amount.setScale(3, RoundingMode.UP), style);
    }

    /** Returns the amount, possibly with less precision. */
    public double doubleValue() {
        return amount.doubleValue();
    }

    /** Returns the sum, in this quantity's notation (in the other's if this one is zero). */
    public Quantity add(Quantity other) {
        return new Quantity(amount.add(other.amount), isZero() ? other.style : style);
    }

    /** Returns the difference, in this quantity's notation (in the other's if this one is zero). */
    public Quantity subtract(Quantity other) {
        return new Quantity(amount.subtract(other.amount), isZero() ? other.style : style);
    }

    /** Returns -1, 0 or 1 for a negative amount, zero or a positive amount. */
    public int signum() {
        return amount.signum();
    }

    public boolean isZero() {
        return amount.signum() == 0;
    }

    @Override
    public int compareTo(Quantity other) {
        return amount.compareTo(other.amount);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Quantity that && amount.compareTo(that.amount) == 0;
    }

    @Override
    public int hashCode() {
        return amount.stripTrailingZeros().hashCode();
    }

    /** Returns the canonical form: no fraction, and the largest suffix that keeps the amount exact. */
    @Override
    public String toString() {
        if (isZero()) {
            return "0";
        }
        boolean small = amount.abs().compareTo(KIBI_DECIMAL) < 0;
        if (style != Style.BINARY) {
            return decimal(style);
        }
        return small || !isWhole() ? decimal(Style.DECIMAL) : binary();
    }

    private boolean isWhole() {
        return amount.stripTrailingZeros().scale() <= 0;
    }

    private String decimal(Style decimalStyle) {
        BigDecimal shortest = amount.stripTrailingZeros();
        int step = QuantitySuffix.decimalStep(decimalStyle, -shortest.scale());
        return shortest.movePointLeft(step).toBigInteger() + QuantitySuffix.decimalText(decimalStyle, step);
    }

    private String binary() {
        BigInteger digits = amount.toBigInteger();
        int power = 0;
        while (power < 6) {
            BigInteger[] next = digits.divideAndRemainder(KIBI);
            if (next[1].signum() != 0) {
                break;
            }
            digits = next[0];
            power++;
        }
        return digits + QuantitySuffix.binaryText(power);
    }

    private static Quantity of(BigDecimal number, QuantitySuffix suffix) {
        BigDecimal amount = suffix.binary()
                ? number.multiply(BigDecimal.valueOf(1L << suffix.exponent()))
                : number.scaleByPowerOfTen(suffix.exponent());
        if (amount.scale() > NANO_SCALE) {
            amount = amount.setScale(NANO_SCALE, RoundingMode.UP);
        }
        if (suffix.binary() && amount.abs().compareTo(MAX_BINARY) > 0) {
            amount = amount.signum() < 0 ? MAX_BINARY.negate() : MAX_BINARY;
        }
        return new Quantity(amount, suffix.style());
    }

    private static long rounded(BigDecimal number) {
        if (number.compareTo(MAX_BINARY) >= 0) {
            return Long.MAX_VALUE;
        }
        return number.compareTo(MIN_LONG) <= 0
                ? Long.MIN_VALUE
                : number.setScale(0, RoundingMode.UP).longValueExact();
    }

    /** The end of sign, digits and point; 0 if there are none. */
    private static int endOfNumber(String text) {
        int start = !text.isEmpty() && (text.charAt(0) == '-' || text.charAt(0) == '+') ? 1 : 0;
        int end = start;
        while (end < text.length() && (isDigit(text.charAt(end)) || text.charAt(end) == '.')) {
            end++;
        }
        return end == start ? 0 : end;
    }

    private static BigDecimal number(String text, int end) {
        try {
            return new BigDecimal(text.substring(0, end));
        } catch (NumberFormatException e) {
            // Two points, or only a point.
            throw new IllegalArgumentException(NUMBER_ERROR, e);
        }
    }

    private static boolean isDigit(char character) {
        return character >= '0' && character <= '9';
    }
}
