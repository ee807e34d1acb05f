package dev.troupe.expression.cost;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.CelCall;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelVariableResolver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An expression that counts what it costs while it runs, as Kubernetes does. Each call is charged when its last argument
 * is known, so that one with a huge result never starts.
 */
public final class CostedProgram {
    /** They do not evaluate all arguments, and cost nothing themselves. */
    private static final Set<String> BRANCHES = Set.of("_&&_", "_||_", "_?_:_", "@not_strictly_false");

    private final CelRuntime.Program program;
    /** The arguments of calls, by the numbers of their expressions, which are small. */
    private final @Nullable Argument[] arguments;

    /**
     * An argument of a call.
     *
     * @param place its place among the values that a run remembers
     * @param next the call that runs after this last argument; null if others follow
     */
    record Argument(int place, @Nullable Call next) {}

    /** @param arguments the places of the arguments, the target first */
    record Call(String function, boolean isMember, int[] arguments) {}

    private CostedProgram(CelRuntime.Program program, @Nullable Argument[] arguments) {
        this.program = program;
        this.arguments = arguments;
    }

    public static CostedProgram of(CelAbstractSyntaxTree tree, CelRuntime.Program program) {
        Map<Long, Argument> found = new HashMap<>();
        collect(tree.getExpr(), found);
        int highestId = found.keySet().stream().mapToInt(Long::intValue).max().orElse(-1);
        @Nullable Argument[] arguments = new Argument[highestId + 1];
        found.forEach((id, argument) -> arguments[id.intValue()] = argument);
        return new CostedProgram(program, arguments);
    }

    private static void collect(CelExpr expression, Map<Long, Argument> found) {
        switch (expression.getKind()) {
            case CALL -> call(expression.call(), found);
            case SELECT -> collect(expression.select().operand(), found);
            case LIST -> expression.list().elements().forEach(element -> collect(element, found));
            case STRUCT -> expression.struct().entries().forEach(entry -> collect(entry.value(), found));
            case MAP ->
                expression.map().entries().forEach(entry -> {
                    collect(entry.key(), found);
                    collect(entry.value(), found);
                });
            case COMPREHENSION -> {
                CelExpr.CelComprehension loop = expression.comprehension();
                List.of(loop.iterRange(), loop.accuInit(), loop.loopCondition(), loop.loopStep(), loop.result())
                        .forEach(part -> collect(part, found));
            }
            case CONSTANT, IDENT, NOT_SET -> {}
        }
    }

    private static void call(CelCall call, Map<Long, Argument> found) {
        List<CelExpr> arguments = new ArrayList<>();
        call.target().ifPresent(arguments::add);
        arguments.addAll(call.args());
        arguments.forEach(argument -> collect(argument, found));
        if (!BRANCHES.contains(call.function()) && !arguments.isEmpty()) {
            int first = found.size();
            int[] places = IntStream.range(first, first + arguments.size()).toArray();
            Call next = new Call(call.function(), call.target().isPresent(), places);
            for (int i = 0; i < places.length; i++) {
                found.put(arguments.get(i).id(), new Argument(places[i], i == places.length - 1 ? next : null));
            }
        }
    }

    /**
     * Evaluates the expression.
     *
     * @throws CelEvaluationException if it fails; if it is too expensive, {@link CostExceededException#in} finds the reason
     */
    public Object eval(CelVariableResolver variables, CostBudget budget) throws CelEvaluationException {
        if (budget.isExhausted()) {
            throw new CostExceededException(CostExceededException.ALL);
        }
        CostMeter meter = new CostMeter(arguments);
        try {
            return program.trace(variables, meter);
        } finally {
            budget.spend(meter.cost());
        }
    }
}
