package dev.troupe.expression.cost;

import dev.cel.common.ast.CelExpr;
import dev.cel.runtime.CelEvaluationListener;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adds up the cost of one run of an expression, and ends it at the limit. */
final class CostMeter implements CelEvaluationListener {
    private static final int NEW_LIST = 10;
    private static final int NEW_MAP = 30;
    private static final int NEW_OBJECT = 40;

    private final CostedProgram.@Nullable Argument[] arguments;
    private final @Nullable Object[] values;
    private double cost;

    CostMeter(CostedProgram.@Nullable Argument[] arguments) {
        this.arguments = arguments;
        this.values = new Object[arguments.length];
    }

    double cost() {
        return cost;
    }

    @Override
    public void callback(CelExpr expression, Object value) {
        switch (expression.getKind()) {
            case IDENT, SELECT -> charge(1);
            case LIST -> charge(NEW_LIST);
            case MAP -> charge(NEW_MAP);
            case STRUCT -> charge(NEW_OBJECT);
            case CONSTANT, CALL, COMPREHENSION, NOT_SET -> {}
        }
        int id = (int) expression.id();
        CostedProgram.Argument argument = id < arguments.length ? arguments[id] : null;
        if (argument != null) {
            values[argument.place()] = value;
            if (argument.next() != null) {
                charge(argument.next());
            }
        }
    }

    private void charge(double more) {
        cost += more;
        if (cost > CostBudget.ONE_EXPRESSION) {
            throw new CostExceededException(CostExceededException.ONE);
        }
    }

    private void charge(CostedProgram.Call call) {
        int[] places = call.arguments();
        if (call.function().equals("_+_")
                && values[places[0]] instanceof Collection<?> left
                && values[places[1]] instanceof Collection<?> right) {
            charge(1);
            check((double) left.size() + right.size());
            return;
        }
        if (call.function().equals("lists.range") && values[places[0]] instanceof Long size) {
            charge(Math.max(1, size));
            return;
        }
        boolean isSmall = !call.function().equals("check");
        for (int i = 0; isSmall && i < places.length; i++) {
            isSmall = ActualValue.isSmall(values[places[i]]);
        }
        if (isSmall) {
            charge(1);
            return;
        }
        List<Object> known = new ArrayList<>();
        for (int place : places) {
            known.add(values[place]);
        }
        CallCosts.Call estimate = CallSizes.of(call.function(), call.isMember(), known);
        charge(estimate.cost());
        if (estimate.size() != null) {
            check(estimate.size().max() * CallCosts.CHARACTER);
        }
    }

    /** Refuses a result that no later call could afford to read: it would only fill the memory. */
    private static void check(double leastCost) {
        if (leastCost > CostBudget.ONE_EXPRESSION) {
            throw new CostExceededException(CostExceededException.ONE);
        }
    }
}
