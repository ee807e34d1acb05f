package dev.troupe.customresource.cel;

import com.google.common.base.Suppliers;
import dev.cel.bundle.Cel;
import dev.cel.bundle.CelFactory;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelOptions;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.OptionalType;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerBuilder;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelStandardFunctions;
import dev.cel.runtime.standard.AddOperator.AddOverload;
import dev.cel.runtime.standard.CelStandardOverload;
import dev.cel.runtime.standard.EqualsOperator.EqualsOverload;
import dev.cel.runtime.standard.GetMillisecondsFunction.GetMillisecondsOverload;
import dev.cel.runtime.standard.MatchesFunction.MatchesOverload;
import dev.cel.runtime.standard.NotEqualsOperator.NotEqualsOverload;
import dev.cel.runtime.standard.StringFunction.StringOverload;
import dev.troupe.customresource.value.GoValues;
import dev.troupe.expression.KubernetesFunctions;
import dev.troupe.expression.PatternCache;
import dev.troupe.expression.Syntax;
import dev.troupe.expression.cost.CostedProgram;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Compiles rules for the values of one schema. */
final class RuleCompiler {
    /** Kubernetes' limit of a rule's cost, divided by that of a short rule for one element. */
    private static final int MAX_ITERATIONS = 200_000;

    private static final CelOptions OPTIONS = CelOptions.current()
            .enableHeterogeneousNumericComparisons(true)
            .enableHomogeneousLiterals(false)
            .comprehensionMaxIterations(MAX_ITERATIONS)
            .build();

    /** Functions of the library that are slow, or do not do the same as in Kubernetes. */
    private static final Set<CelStandardOverload> REPLACED = Set.of(
            EqualsOverload.EQUALS,
            NotEqualsOverload.NOT_EQUALS,
            AddOverload.ADD_LIST,
            AddOverload.ADD_STRING,
            StringOverload.DOUBLE_TO_STRING,
            MatchesOverload.MATCHES,
            MatchesOverload.MATCHES_STRING,
            GetMillisecondsOverload.DURATION_TO_MILLISECONDS);

    private static final Cel BASE = KubernetesFunctions.addTo(CelFactory.plannerCelBuilder(), OPTIONS)
            .setTypeProvider(new RuleTypes(List.of()))
            .setStandardFunctions(CelStandardFunctions.newBuilder()
                    .filterFunctions((_, overload) -> !REPLACED.contains(overload))
                    .build())
            .addFunctionBindings(CelFunctionBinding.fromOverloads(
                    "_==_", CelFunctionBinding.from("equals", Object.class, Object.class, RuleEquality::same)))
            .addFunctionBindings(CelFunctionBinding.fromOverloads(
                    "_!=_",
                    CelFunctionBinding.from(
                            "not_equals", Object.class, Object.class, (a, b) -> !RuleEquality.same(a, b))))
            .addFunctionBindings(CelFunctionBinding.fromOverloads(
                    "_+_",
                    CelFunctionBinding.from("add_list", List.class, List.class, RuleCompiler::plus),
                    // The library can only add several functions to an operator.
                    CelFunctionBinding.from("add_string", String.class, String.class, String::concat)))
            .addFunctionBindings(CelFunctionBinding.fromOverloads(
                    "matches",
                    CelFunctionBinding.from("matches", String.class, String.class, PatternCache::matches),
                    CelFunctionBinding.from("matches_string", String.class, String.class, PatternCache::matches)))
            .addFunctionBindings(
                    CelFunctionBinding.from("double_to_string", Double.class, GoValues::text),
                    CelFunctionBinding.from("duration_to_milliseconds", Duration.class, Duration::toMillis))
            .build();

    private final CelCompiler compiler;
    private final Supplier<CelCompiler> withOptionalOldSelf;

    RuleCompiler(RuleType self) {
        List<CelType> types = new ArrayList<>();
        self.collectObjects(types);
        CelTypeProvider provider = new RuleTypes(types);
        compiler = builder(provider, self).addVar("oldSelf", self.cel()).build();
        // Few rules need this one.
        withOptionalOldSelf = Suppliers.memoize(() -> builder(provider, self)
                .addVar("oldSelf", OptionalType.create(self.cel()))
                .build());
    }

    private static CelCompilerBuilder builder(CelTypeProvider provider, RuleType self) {
        return BASE.toCompilerBuilder().setTypeProvider(provider).addVar("self", self.cel());
    }

    private static List<?> plus(List<?> first, List<?> second) {
        ListValue list = first instanceof ListValue value ? value : ListValue.of(new ArrayList<>(first), null);
        return list.plus(second);
    }

    /**
     * Checks the syntax and types of an expression.
     *
     * @param optionalOldSelf whether the old value is an optional one
     * @throws CelValidationException with a message that shows the error's place
     */
    CelAbstractSyntaxTree check(String expression, boolean optionalOldSelf) throws CelValidationException {
        CelCompiler chosen = optionalOldSelf ? withOptionalOldSelf.get() : compiler;
        CelAbstractSyntaxTree rule =
                chosen.check(Syntax.parse(chosen, expression)).getAst();
        LiteralRules.check(rule);
        return rule;
    }

    /** @throws CelEvaluationException if a function is missing */
    static CostedProgram program(CelAbstractSyntaxTree expression) throws CelEvaluationException {
        return CostedProgram.of(expression, BASE.createProgram(expression));
    }
}
