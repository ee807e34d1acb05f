package dev.troupe.expression;

import dev.cel.checker.CelCheckerBuilder;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.CelType;
import dev.cel.compiler.CelCompilerLibrary;
import dev.cel.parser.CelParserBuilder;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelFunctionOverload;
import dev.cel.runtime.CelRuntimeBuilder;
import dev.cel.runtime.CelRuntimeLibrary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Functions with their declarations for the compiler. A member function is called on its first argument. */
final class FunctionLibrary implements CelCompilerLibrary, CelRuntimeLibrary {
    private final Map<String, List<CelOverloadDecl>> declarations = new LinkedHashMap<>();
    private final Map<String, List<CelFunctionBinding>> bindings = new LinkedHashMap<>();

    /** A function without arguments. */
    FunctionLibrary global(String name, CelType result, CelFunctionOverload function) {
        return add(name, false, result, List.of(), function);
    }

    <A> FunctionLibrary global(String name, CelType result, ValueType<A> type, CelFunctionOverload.Unary<A> function) {
        return add(name, false, result, List.of(type), of(function));
    }

    <A, B> FunctionLibrary global(
            String name,
            CelType result,
            ValueType<A> first,
            ValueType<B> second,
            CelFunctionOverload.Binary<A, B> function) {
        return add(name, false, result, List.of(first, second), of(function));
    }

    <A> FunctionLibrary member(String name, CelType result, ValueType<A> type, CelFunctionOverload.Unary<A> function) {
        return add(name, true, result, List.of(type), of(function));
    }

    <A, B> FunctionLibrary member(
            String name,
            CelType result,
            ValueType<A> first,
            ValueType<B> second,
            CelFunctionOverload.Binary<A, B> function) {
        return add(name, true, result, List.of(first, second), of(function));
    }

    /** For any number of arguments. */
    FunctionLibrary member(String name, CelType result, List<ValueType<?>> types, CelFunctionOverload function) {
        return add(name, true, result, types, function);
    }

    @SuppressWarnings("unchecked") // the library checks the classes before each call
    private static <A> CelFunctionOverload of(CelFunctionOverload.Unary<A> function) {
        return arguments -> function.apply((A) arguments[0]);
    }

    @SuppressWarnings("unchecked") // as above
    private static <A, B> CelFunctionOverload of(CelFunctionOverload.Binary<A, B> function) {
        return arguments -> function.apply((A) arguments[0], (B) arguments[1]);
    }

    private FunctionLibrary add(
            String name, boolean isMember, CelType result, List<ValueType<?>> types, CelFunctionOverload function) {
        String id = "kubernetes_" + name + '_'
                + types.stream().map(type -> type.java().getSimpleName()).collect(Collectors.joining("_"));
        List<CelType> parameters = types.stream().map(ValueType::cel).toList();
        declarations
                .computeIfAbsent(name, _ -> new ArrayList<>())
                .add(
                        isMember
                                ? CelOverloadDecl.newMemberOverload(id, result, parameters)
                                : CelOverloadDecl.newGlobalOverload(id, result, parameters));
        List<Class<?>> classes = types.stream().<Class<?>>map(ValueType::java).toList();
        bindings.computeIfAbsent(name, _ -> new ArrayList<>()).add(CelFunctionBinding.from(id, classes, function));
        return this;
    }

    @Override
    public void setParserOptions(CelParserBuilder builder) {
        // There are no macros.
    }

    @Override
    public void setCheckerOptions(CelCheckerBuilder builder) {
        declarations.forEach((name, overloads) ->
                builder.addFunctionDeclarations(CelFunctionDecl.newFunctionDeclaration(name, overloads)));
    }

    @Override
    public void setRuntimeOptions(CelRuntimeBuilder builder) {
        bindings.forEach(
                (name, overloads) -> builder.addFunctionBindings(CelFunctionBinding.fromOverloads(name, overloads)));
    }
}
