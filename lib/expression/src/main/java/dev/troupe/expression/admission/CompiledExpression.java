package dev.troupe.expression.admission;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.runtime.CelEvaluationException;
import dev.troupe.api.Failures;
import dev.troupe.expression.cost.CostBudget;
import dev.troupe.expression.cost.CostExceededException;
import dev.troupe.expression.cost.CostedProgram;
import dev.troupe.expression.cost.TextSize;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An expression that can be evaluated many times, by many threads. */
public final class CompiledExpression {
    private static final Pattern MISSING_KEY = Pattern.compile("key '(.*)' is not present in map");

    /** Several times as long as the longest object. */
    private static final int LONGEST_JSON = 10_000_000;

    private final String text;
    private final CostedProgram program;

    CompiledExpression(String text, CostedProgram program) {
        this.text = text;
        this.program = program;
    }

    public String text() {
        return text;
    }

    /** @throws ExpressionException if a field is missing or has another type, and the like */
    public Object evaluate(ExpressionInput input) {
        return evaluate(input, input.budget());
    }

    /**
     * As {@link #evaluate(ExpressionInput)}.
     *
     * @param budget pays for this expression, but not for the variables that it uses
     */
    public Object evaluate(ExpressionInput input, CostBudget budget) {
        try {
            return program.eval(input, budget);
        } catch (CostExceededException e) {
            throw new ExpressionException(Failures.text(e));
        } catch (CelEvaluationException e) {
            CostExceededException expensive = CostExceededException.in(e);
            if (expensive != null) {
                throw new ExpressionException(
                        "expression '" + text + "' resulted in error: " + Failures.text(expensive));
            }
            throw new ExpressionException("expression '" + text + "' resulted in error: " + reason(e));
        } catch (ExpressionException ofVariable) {
            throw ofVariable;
        } catch (RuntimeException e) {
            throw new ExpressionException("expression '" + text + "' resulted in error: " + Failures.text(e));
        }
    }

    /** As {@link #evaluate}, for a result that has a representation in JSON. */
    public JsonNode json(ExpressionInput input) {
        Object value = evaluate(input);
        if (TextSize.of(value, LONGEST_JSON) > LONGEST_JSON) {
            throw new ExpressionException("expression '" + text + "' resulted in error: the result is too long");
        }
        return CelValues.json(value);
    }

    /** The cause of a failure in the wording of Kubernetes. */
    public static String reason(CelEvaluationException failure) {
        String message = Failures.text(failure);
        if (Failures.cause(failure) instanceof ExpressionException ofVariable) {
            return ofVariable.detail();
        }
        Matcher key = MISSING_KEY.matcher(message);
        if (key.find()) {
            return "no such key: " + key.group(1);
        }
        return switch (failure.getErrorCode()) {
            case OVERLOAD_NOT_FOUND -> "no such overload";
            case DIVIDE_BY_ZERO -> "division by zero";
            default -> message.replaceFirst("^evaluation error at <input>:\\d+: ", "");
        };
    }
}
