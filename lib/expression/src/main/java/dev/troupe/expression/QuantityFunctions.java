package dev.troupe.expression;

import static dev.troupe.expression.ValueType.INT;
import static dev.troupe.expression.ValueType.STRING;

import dev.cel.common.types.SimpleType;
import dev.troupe.api.quantity.Quantity;

/** {@code quantity}, its arithmetic and comparisons. */
final class QuantityFunctions {
    private static final ValueType<Quantity> QUANTITY = ValueType.of("kubernetes.Quantity", Quantity.class);

    private QuantityFunctions() {}

    static FunctionLibrary library() {
        return new FunctionLibrary()
                .global("quantity", QUANTITY.cel(), STRING, Quantity::parse)
                .global("isQuantity", SimpleType.BOOL, STRING, Parsing.succeeds(Quantity::parse))
                .member("isInteger", SimpleType.BOOL, QUANTITY, QuantityFunctions::isInteger)
                .member("asInteger", SimpleType.INT, QUANTITY, QuantityFunctions::asInteger)
                .member("asApproximateFloat", SimpleType.DOUBLE, QUANTITY, Quantity::doubleValue)
                .member("sign", SimpleType.INT, QUANTITY, quantity -> (long) quantity.signum())
                .member("add", QUANTITY.cel(), QUANTITY, QUANTITY, Quantity::add)
                .member("add", QUANTITY.cel(), QUANTITY, INT, (quantity, more) -> quantity.add(Quantity.of(more)))
                .member("sub", QUANTITY.cel(), QUANTITY, QUANTITY, Quantity::subtract)
                .member("sub", QUANTITY.cel(), QUANTITY, INT, (quantity, less) -> quantity.subtract(Quantity.of(less)))
                .member("isGreaterThan", SimpleType.BOOL, QUANTITY, QUANTITY, (a, b) -> a.compareTo(b) > 0)
                .member("isLessThan", SimpleType.BOOL, QUANTITY, QUANTITY, (a, b) -> a.compareTo(b) < 0)
                .member("compareTo", SimpleType.INT, QUANTITY, QUANTITY, (a, b) -> (long) a.compareTo(b));
    }

    private static boolean isInteger(Quantity quantity) {
        return Quantity.of(quantity.value()).equals(quantity);
    }

    private static long asInteger(Quantity quantity) {
        if (!isInteger(quantity)) {
            throw new IllegalArgumentException("cannot convert value to integer");
        }
        return quantity.value();
    }
}
