package dev.troupe.expression;

import com.google.common.collect.ImmutableList;
import dev.cel.checker.CelCheckerBuilder;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelIssue;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.Operator;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.types.ListType;
import dev.cel.common.types.TypeParamType;
import dev.cel.compiler.CelCompilerLibrary;
import dev.cel.parser.CelMacro;
import dev.cel.parser.CelMacroExprFactory;
import dev.cel.parser.CelParserBuilder;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelRuntimeBuilder;
import dev.cel.runtime.CelRuntimeLibrary;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * {@code list.sortBy(element, key)}. The one of the library has the type of a list of lists, so that its result cannot be
 * compared with a list of such elements.
 */
final class SortBy implements CelCompilerLibrary, CelRuntimeLibrary {
    private static final String FUNCTION = "@sortByKeys";
    private static final String OVERLOAD = "kubernetes_sort_by_keys";
    private static final String INPUT = "@sortByInput";

    @Override
    public void setParserOptions(CelParserBuilder builder) {
        builder.addMacros(CelMacro.newReceiverMacro("sortBy", 2, SortBy::expand));
    }

    @Override
    public void setCheckerOptions(CelCheckerBuilder builder) {
        ListType values = ListType.create(TypeParamType.create("T"));
        ListType keys = ListType.create(TypeParamType.create("K"));
        builder.addFunctionDeclarations(CelFunctionDecl.newFunctionDeclaration(
                FUNCTION, CelOverloadDecl.newMemberOverload(OVERLOAD, values, values, keys)));
    }

    @Override
    public void setRuntimeOptions(CelRuntimeBuilder builder) {
        builder.addFunctionBindings(CelFunctionBinding.fromOverloads(
                FUNCTION, CelFunctionBinding.from(OVERLOAD, List.class, List.class, SortBy::sort)));
    }

    /** Gives the list a name, so that it is computed once, and sorts it by the list of its keys. */
    private static Optional<CelExpr> expand(
            CelMacroExprFactory factory, CelExpr list, ImmutableList<CelExpr> arguments) {
        CelExpr element = arguments.getFirst();
        if (element.exprKind().getKind() != CelExpr.ExprKind.Kind.IDENT) {
            return Optional.of(factory.reportError(
                    CelIssue.formatError(factory.getSourceLocation(element), "argument is not an identifier")));
        }
        String keys = factory.getAccumulatorVarName();
        CelExpr next = factory.newGlobalCall(
                Operator.ADD.getFunction(), factory.newIdentifier(keys), factory.newList(arguments.get(1)));
        CelExpr allKeys = factory.fold(
                element.ident().name(),
                factory.newIdentifier(INPUT),
                keys,
                factory.newList(),
                factory.newBoolLiteral(true),
                next,
                factory.newIdentifier(keys));
        return Optional.of(factory.fold(
                "#unused",
                factory.newList(),
                INPUT,
                list,
                factory.newBoolLiteral(false),
                factory.newIdentifier(INPUT),
                factory.newReceiverCall(FUNCTION, factory.newIdentifier(INPUT), allKeys)));
    }

    private static List<?> sort(List<?> values, List<?> keys) {
        Comparator<Integer> order = (a, b) -> ListFunctions.compare(keys.get(a), keys.get(b));
        return IntStream.range(0, values.size())
                .boxed()
                .sorted(order)
                .map(values::get)
                .toList();
    }
}
