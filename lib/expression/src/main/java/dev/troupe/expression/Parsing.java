package dev.troupe.expression;

import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelFunctionOverload;

/** Functions that check whether a text can be parsed. */
final class Parsing {
    private Parsing() {}

    /** Whether the parser accepts its argument. */
    static <A> CelFunctionOverload.Unary<A> succeeds(CelFunctionOverload.Unary<A> parser) {
        return text -> {
            try {
                parser.apply(text);
                return true;
            } catch (IllegalArgumentException | CelEvaluationException invalid) {
                return false;
            }
        };
    }
}
