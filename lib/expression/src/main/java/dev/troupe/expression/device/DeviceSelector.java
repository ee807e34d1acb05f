package dev.troupe.expression.device;

import dev.cel.runtime.CelEvaluationException;
import dev.troupe.api.Failures;
import dev.troupe.expression.admission.CompiledExpression;
import dev.troupe.expression.admission.ExpressionException;
import dev.troupe.expression.cost.CostBudget;
import dev.troupe.expression.cost.CostExceededException;
import dev.troupe.expression.cost.CostedProgram;

/** A compiled selector. It can be evaluated many times, by many threads. */
public final class DeviceSelector {
    private final CostedProgram program;

    DeviceSelector(CostedProgram program) {
        this.program = program;
    }

    /**
     * Whether the selector accepts the device.
     *
     * @param budget pays for the evaluation, which also has Kubernetes' limit for one expression
     * @throws ExpressionException if an attribute is missing or has another type, or the cost is too high
     */
    public boolean matches(DeviceInput device, CostBudget budget) {
        Object result;
        try {
            result = program.eval(device, budget);
        } catch (CelEvaluationException e) {
            CostExceededException expensive = CostExceededException.in(e);
            throw new ExpressionException(expensive == null ? CompiledExpression.reason(e) : Failures.text(expensive));
        } catch (RuntimeException e) {
            throw new ExpressionException(Failures.text(e));
        }
        if (result instanceof Boolean matches) {
            return matches;
        }
        throw new ExpressionException("CEL result could not be converted to bool");
    }
}
